import type { ReviewRequest } from "../../src/protocol/api.ts";
import type { RecordedReview } from "../../src/protocol/recorded-review.ts";
import { post } from "../state/connection.ts";
import { createTestCases, type SendReview, type TestCases } from "./test-case.ts";

const send: SendReview = (path, request) => post("api/review", { path, request } satisfies ReviewRequest);

/**
 * Copies the test cases of a review. If there are none, the clipboard keeps its content.
 *
 * @param review - for an edited request, its pending replay, which results in undefined if it fails
 */
export async function copyTestCases(
  review: RecordedReview | Promise<RecordedReview | undefined>,
): Promise<{ isCopied: boolean } & Pick<TestCases, "reasons">> {
  const cases = Promise.resolve(review)
    .then((ready) => (ready ? createTestCases(ready, send) : { code: "", reasons: [] }))
    .catch(
      (error: Error): TestCases => ({
        code: "",
        reasons: [`There is no test case, because the replay that checks it failed: ${error.message}`],
      }),
    );
  const text = cases.then(({ code }) => {
    if (code === "") throw new Error("there is no test case");
    return new Blob([code], { type: "text/plain" });
  });
  // Start to write before the text is ready, because Safari only allows it directly after a click.
  const [, written] = await Promise.allSettled([
    text,
    navigator.clipboard.write([new ClipboardItem({ "text/plain": text })]),
  ]);
  const { code, reasons } = await cases;
  const isCopied = written.status === "fulfilled";
  const isBlocked = !isCopied && code !== "";
  return { isCopied, reasons: isBlocked ? ["The browser does not allow this page to copy."] : reasons };
}
