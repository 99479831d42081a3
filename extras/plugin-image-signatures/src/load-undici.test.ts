import { describe } from "mocha";
import { itKeepsFetch } from "../../../packages/kubernetes/test/application-fetch.ts";

describe("importing the plugin", () => {
  itKeepsFetch(() => `await import(${JSON.stringify(import.meta.resolve("./index.ts"))})`);
});
