/** Chooses the cases that deserve a run at a larger size. */
import type { Case } from "./cases.ts";
import type { Part, Result } from "./runner.ts";

const getCase = ({ parts }: Result) => (parts[0] as Part).case;

/** Sorts in descending order. A crash has no measurements, and comes first. */
export function rank(results: readonly Result[], by: "cpuMs" | "peakMebibytes"): Result[] {
  const getCost = (result: Result) => result[by] || Number.MAX_VALUE;
  return results.toSorted((a, b) => getCost(b) - getCost(a));
}

/**
 * Returns the most expensive cases, but takes turns between several groupings. Otherwise, the variants of one slow
 * field would take every place.
 */
export function selectExpensive(results: readonly Result[], count: number): Case[] {
  const ranked = rank(results, "cpuMs").map(getCase);
  const groupings: ((worstCase: Case) => string)[] = [
    ({ target, field }) => `${target}:${field}`,
    ({ placement, shape }) => `${placement}:${shape}`,
    ({ plugins }) => plugins.join(),
    ({ target }) => target,
    ({ shape }) => shape,
  ];
  const columns = groupings.map((getKey) => [...Map.groupBy(ranked, getKey).values()].map(([first]) => first));
  const interleaved = ranked.flatMap((_, row) => columns.flatMap((column) => column[row] ?? []));
  return [...new Set([...interleaved, ...ranked])].slice(0, count);
}

/** Combines the cases that need the most memory among those that have passed alone. */
export function selectBursts(results: readonly Result[]): Part[][] {
  const passed = results.filter(({ failure }) => failure === undefined);
  const ranked = rank(passed, "peakMebibytes").map(getCase);
  const reviews = ranked.filter(({ sample }) => sample !== undefined).slice(0, 3);
  const conversions = ranked.filter(({ sample }) => sample === undefined).slice(0, 2);
  const toParts = (cases: readonly Case[]) => cases.map((worstCase) => ({ case: worstCase }));
  const hold = (review: Case) => ({ case: review, isHeld: true });
  return [
    ...[...reviews.slice(0, 1), ...conversions.slice(0, 1)].map((largest) => toParts([largest, largest, largest])),
    toParts([...reviews, ...conversions]),
    ...reviews.slice(0, 2).flatMap((review) => conversions.map((conversion) => [hold(review), { case: conversion }])),
    ...reviews.slice(0, 1).map((review) => [hold(review), ...toParts(reviews)]),
  ].filter((parts) => parts.length > 1);
}
