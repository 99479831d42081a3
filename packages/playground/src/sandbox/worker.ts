/** Answers the questions of the page. All input is parsed here, so that the page can end work that takes too long. */
import type { Answer, Question } from "../messages.ts";
import { toMistakes } from "./mistakes.ts";
import { reviewState } from "./review-state.ts";

addEventListener("message", ({ data, ports: [port] }: MessageEvent<Question>) => {
  void reviewState(data)
    .catch((error): Answer => ({ mistakes: toMistakes("review", error), objects: [], notes: [] }))
    .then((answer) => port?.postMessage(JSON.stringify(answer), []));
});
