import { EVERYDAY_TITLE } from "../cpu/everyday.ts";
import { readRows } from "../results-file.ts";
import { reviewSizes } from "../reviews.ts";
import { drawChart, type Panel } from "./chart.ts";
import { MUTATOR_TITLE, VALIDATOR_TITLE } from "./peers.ts";

/** Draws the README's chart as SVG from a file of results. Returns `undefined` if one of its tables is missing. */
export function drawComparison(document: string): string | undefined {
  const [everyday, validate, mutate] = [EVERYDAY_TITLE, VALIDATOR_TITLE, MUTATOR_TITLE].map((title) =>
    readRows(document, title),
  );
  if (!(everyday && validate && mutate)) return undefined;
  const names = validate.map(([name]) => name as string).filter((name) => !/^Ratio: |\(control\)$/.test(name));
  const readColumn = (rows: string[][], column: number) =>
    names.map((name) => {
      const cell = rows.find(([server]) => server === name)?.[column];
      // A cell starts with the median.
      return cell === undefined ? undefined : Number.parseFloat(cell);
    });
  const toPanels = (phase: string, rows: string[][]): Panel[] => [
    ...reviewSizes.map(({ name }, index) => ({
      title: `${phase} ${name}: CPU time`,
      values: readColumn(rows, 1 + index),
      format: (microseconds: number) => formatMilliseconds(microseconds / 1_000),
    })),
    {
      title: `${phase}: peak memory`,
      values: readColumn(rows, 1 + reviewSizes.length),
      format: (megabytes) => `${megabytes} MB`,
    },
  ];
  const everydayPanels = [
    { title: "Validate 4 KB: CPU time", values: readColumn(everyday, 2), format: formatMilliseconds },
    { title: "Mutate 4 KB: CPU time", values: readColumn(everyday, 1), format: formatMilliseconds },
  ];
  return drawChart(names, [
    { load: "Ten reviews a second", panels: everydayPanels },
    { load: "Full load", panels: toPanels("Validate", validate) },
    { load: "Full load", panels: toPanels("Mutate", mutate) },
  ]);
}

function formatMilliseconds(value: number): string {
  return `${value.toFixed(value < 1 ? 2 : 1)} ms`;
}
