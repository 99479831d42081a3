/** The text of each file of the page, by its name. `build.ts` writes this module. */
export declare const pageFiles: ReadonlyMap<string, string>;
