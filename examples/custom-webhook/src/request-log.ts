import type { Middleware } from "koa";

/** Prints one line for each review, with its HTTP status and its duration. */
export const requestLog: Middleware = async (ctx, next) => {
  const start = performance.now();
  await next();
  if (ctx.method !== "POST") return;
  const milliseconds = Math.round(performance.now() - start);
  console.log(JSON.stringify({ msg: "request", path: ctx.path, status: ctx.status, milliseconds }));
};
