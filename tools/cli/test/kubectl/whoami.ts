// Like `kubectl auth whoami`, for each of the CLI's three ways to the API server. It runs as a process, so that it gets
// the same environment and terminal as kubectl. Prints a line `RESULT <JSON>`.
import { once } from "node:events";
import { request as httpRequest, type IncomingMessage } from "node:http";
import { request as httpsRequest, type RequestOptions } from "node:https";
import { json } from "node:stream/consumers";
import { parseArgs } from "node:util";
import { openCluster, toConnectOptions } from "../../src/arguments/cluster.ts";

const { values: options } = parseArgs({ options: { kubeconfig: { type: "string" }, context: { type: "string" } } });
const terminal = { cwd: process.cwd() };
const review = { apiVersion: "authentication.k8s.io/v1", kind: "SelfSubjectReview", metadata: {} };

const connection = await openCluster(terminal, options);
const ofConnection = await connection.create("authentication.k8s.io/v1/selfsubjectreviews", review, {
  fieldManager: "test",
});
await connection.close();

// `status` and `inspect` read Pods and logs with a typed client. It loads slowly, so a refused setup skips it.
const { loadKubeConfig } = await import("@gatewright/kubernetes/kubeconfig");
const { AuthenticationV1Api } = await import("@kubernetes/client-node");
const config = await loadKubeConfig(toConnectOptions(terminal, options));
const ofTypedClient = await config.makeApiClient(AuthenticationV1Api).createSelfSubjectReview({ body: review });

// They forward ports through a WebSocket, which starts as a request with these options.
const requestOptions: RequestOptions = { method: "POST" };
await config.applyToHTTPSOptions(requestOptions);
const url = `${config.getCurrentCluster()?.server}/apis/authentication.k8s.io/v1/selfsubjectreviews`;
const request = (url.startsWith("https:") ? httpsRequest : httpRequest)(url, requestOptions);
// Stall as on a busy machine, so that the TLS handshake in a tunnel gets its answer before the request gets the socket.
const onSocket = request.onSocket.bind(request);
request.onSocket = (...args) => {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
  onSocket(...args);
};
request.setHeader("content-type", "application/json").end(JSON.stringify(review));
const [response] = (await once(request, "response")) as [IncomingMessage];
const ofPortForward = await json(response);

console.log(`RESULT ${JSON.stringify([ofConnection, ofTypedClient, ofPortForward])}`);
