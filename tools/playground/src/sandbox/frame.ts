/** The script of `sandbox.html`. It passes each request to a worker, and ends the worker when the page says "stop". */

// Only the attribute `sandbox` hides the storage of the site's origin. Another site could embed this file without it.
if (origin === "null") {
  const source = document.getElementById("worker")?.textContent ?? "";
  const url = URL.createObjectURL(new Blob([source], { type: "text/javascript" }));
  let worker: Worker | undefined;
  addEventListener("message", ({ source: sender, data, ports }) => {
    if (sender !== parent) return;
    if (data === "stop") {
      worker?.terminate();
      worker = undefined;
    } else (worker ??= new Worker(url)).postMessage(data, [...ports]);
  });
}
