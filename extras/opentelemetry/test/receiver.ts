// An OTLP receiver for gRPC and HTTP. Its decoder is generated from the protos of OpenTelemetry.
import { once } from "node:events";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { promisify } from "node:util";
import { type handleUnaryCall, Server, ServerCredentials } from "@grpc/grpc-js";

// Require the untyped generated file directly, because the package's main entry needs an old SDK.
const { opentelemetry } = createRequire(import.meta.url)(
  "@opentelemetry/otlp-proto-exporter-base/build/src/generated/root.js",
);
const { ExportTraceServiceRequest } = opentelemetry.proto.collector.trace.v1;

/** An OTLP value. It has a single field that is named after its type, such as `{ stringValue: "a" }`. */
type AnyValue = { arrayValue?: { values: AnyValue[] } };
type KeyValues = { key: string; value: AnyValue }[];

interface WireSpan {
  name: string;
  traceId: string;
  spanId: string;
  parentSpanId?: string;
  kind: string;
  startTimeUnixNano: string;
  endTimeUnixNano: string;
  attributes?: KeyValues;
  status?: { code?: string };
}

interface WireRequest {
  resourceSpans: { resource: { attributes: KeyValues }; scopeSpans: { spans: WireSpan[] }[] }[];
}

export interface ReceivedSpan {
  name: string;
  /** In hexadecimal, like the other IDs. */
  traceId: string;
  id: string;
  /** Empty for a root span. */
  parentId: string;
  kind: string;
  /** Nanoseconds since the epoch. */
  start: bigint;
  milliseconds: number;
  isError: boolean;
  attributes: Record<string, unknown>;
  resource: Record<string, unknown>;
}

export interface Receiver {
  readonly httpUrl: string;
  /** Host and port. */
  readonly grpcAddress: string;
  readonly spans: ReceivedSpan[];
  /** The bytes and the headers of each export. */
  readonly exports: { body: Buffer; headers: Record<string, unknown> }[];
  /** If true, the receiver responds to exports over HTTP only after `respond`. */
  isHanging: boolean;
  /** If true, the receiver closes the connection of each export over HTTP. */
  isDown: boolean;
  /** Responds to the waiting exports. */
  respond(): void;
  close(): void;
}

export async function startReceiver(): Promise<Receiver> {
  const receive = (body: Buffer, headers: Record<string, unknown>): void => {
    receiver.exports.push({ body, headers });
    receiver.spans.push(...decode(body));
  };
  const responding = Promise.withResolvers<void>();
  const http = createServer((request, response) => {
    if (receiver.isDown) return void request.socket.destroy();
    if (request.url !== "/v1/traces") return void response.writeHead(404).end();
    void buffer(request).then(async (body) => {
      receive(body, request.headers);
      if (receiver.isHanging) await responding.promise;
      response.writeHead(200, { "Content-Type": "application/x-protobuf" }).end();
    });
  });
  await once(http.listen(0, "127.0.0.1"), "listening");
  const grpc = new Server();
  const onExport: handleUnaryCall<Buffer, Buffer> = ({ request, metadata }, respond) => {
    receive(request, metadata.getMap());
    respond(null, Buffer.alloc(0));
  };
  // Skip gRPC's serialization, so that both transports hand the raw bytes to `decode`.
  const identity = (bytes: Buffer) => bytes;
  grpc.register("/opentelemetry.proto.collector.trace.v1.TraceService/Export", onExport, identity, identity, "unary");
  const grpcPort = await promisify(grpc.bindAsync.bind(grpc))("127.0.0.1:0", ServerCredentials.createInsecure());
  const receiver: Receiver = {
    httpUrl: `http://127.0.0.1:${(http.address() as AddressInfo).port}`,
    grpcAddress: `127.0.0.1:${grpcPort}`,
    spans: [],
    exports: [],
    isHanging: false,
    isDown: false,
    respond: responding.resolve,
    close() {
      http.close().closeAllConnections();
      grpc.forceShutdown();
    },
  };
  return receiver;
}

function decode(body: Buffer): ReceivedSpan[] {
  const { resourceSpans } = ExportTraceServiceRequest.decode(body).toJSON() as WireRequest;
  const toHex = (base64 = "") => Buffer.from(base64, "base64").toString("hex");
  return resourceSpans.flatMap(({ resource, scopeSpans }) =>
    scopeSpans
      .flatMap(({ spans }) => spans)
      .map((span) => ({
        name: span.name,
        traceId: toHex(span.traceId),
        id: toHex(span.spanId),
        parentId: toHex(span.parentSpanId),
        kind: span.kind.replace("SPAN_KIND_", ""),
        start: BigInt(span.startTimeUnixNano),
        milliseconds: Number(BigInt(span.endTimeUnixNano) - BigInt(span.startTimeUnixNano)) / 1e6,
        isError: span.status?.code === "STATUS_CODE_ERROR",
        attributes: toRecord(span.attributes),
        resource: toRecord(resource.attributes),
      })),
  );
}

function toRecord(attributes: KeyValues = []): Record<string, unknown> {
  const unwrap = (value: AnyValue): unknown => value.arrayValue?.values.map(unwrap) ?? Object.values(value)[0];
  return Object.fromEntries(attributes.map(({ key, value }) => [key, unwrap(value)]));
}

/** Returns a line for each span below the span with the ID `parentId`, indented by its depth. */
export function formatTree(
  spans: readonly ReceivedSpan[],
  parentId: string,
  format = (span: ReceivedSpan) => span.name,
): string[] {
  return spans
    .filter((span) => span.parentId === parentId)
    .sort((a, b) => Number(a.start - b.start) || a.name.localeCompare(b.name))
    .flatMap((span) => [format(span), ...formatTree(spans, span.id, format).map((line) => `  ${line}`)]);
}

/** Sets environment variables, and returns a function that removes them. */
export function setEnv(variables: Record<string, string>): () => void {
  Object.assign(process.env, variables);
  return () => {
    for (const name of Object.keys(variables)) delete process.env[name];
  };
}
