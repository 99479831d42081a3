// Type tests are compiled and never run: `npm run check types` is the test. An unused `@ts-expect-error` is an
// error, so each `@ts-expect-error` asserts that the compiler rejects the next line.

export type Same<A, B> = (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false;

/** Compiles only if a condition on types is true: `holds<Same<A, B>>()`. */
export declare function holds<_Condition extends true>(): void;

/** Compiles only if the type of `value` is exactly `Expected`: `same<Pod>()(object)`. */
export declare function same<Expected>(): <Actual>(
  value: Actual,
  ...difference: Same<Actual, Expected> extends true ? [] : [expected: Expected]
) => void;
