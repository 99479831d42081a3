import type { AdmissionRequest } from "@gatewright/core";
import { useEffect, useState } from "preact/hooks";
import type { WebhookMatch } from "../src/api.ts";
import { post } from "./connection.ts";
import { RequestForm } from "./request-form.tsx";

const exampleRequest: AdmissionRequest = {
  uid: "",
  kind: { group: "", version: "v1", kind: "Pod" },
  resource: { group: "", version: "v1", resource: "pods" },
  operation: "CREATE",
  userInfo: { username: "kubernetes-admin", groups: ["system:authenticated"] },
  object: {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "web", namespace: "default" },
    spec: { containers: [{ name: "web", image: "nginx" }] },
  },
  oldObject: null,
};

/** Lists the webhooks, and whether the API server would call each one. */
function Matches({ matches }: { matches: readonly WebhookMatch[] }) {
  const calledCount = matches.filter(({ isCalled }) => isCalled).length;
  return (
    <>
      <p role="status">
        The API server calls {calledCount} of {matches.length} webhooks.
      </p>
      <ul class="matches">
        {matches.map(({ phase, webhook, isCalled, reason }) => (
          <li>
            <b class={isCalled ? "called" : "excluded"}>{isCalled ? "Called" : "Not called"}</b>
            <code>{`${phase} ${webhook}`}</code>
            {reason && <p>{reason}</p>}
          </li>
        ))}
      </ul>
    </>
  );
}

const explain = (request: AdmissionRequest) => post<WebhookMatch[]>("api/explain", request);

/** Explains why each webhook does or doesn't match a recorded request. */
export function ExplainReview({ request }: { request: AdmissionRequest }) {
  const [matches, setMatches] = useState<readonly WebhookMatch[]>([]);
  const [errorMessage, setErrorMessage] = useState("");
  useEffect(() => {
    explain(request).then(setMatches, (error: Error) => setErrorMessage(error.message));
  }, [request]);
  if (errorMessage) return <p class="problem">{errorMessage}</p>;
  return <Matches matches={matches} />;
}

/** Explains why each webhook does or doesn't match an object that the user enters. */
export function ExplainObject() {
  const [matches, setMatches] = useState<readonly WebhookMatch[]>();
  return (
    <RequestForm
      request={exampleRequest}
      isNew
      submitLabel="Explain"
      onSubmit={async (request) => setMatches(await explain(request))}
    >
      {matches && <Matches matches={matches} />}
    </RequestForm>
  );
}
