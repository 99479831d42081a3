import type { AdmissionRequest } from "@gatewright/core";
import type { WebhookMatch } from "@gatewright/simulator";
import { useEffect, useState } from "preact/hooks";
import { post } from "../state/connection.ts";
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

const ANSWERS = { called: "Called", skipped: "Not called", rejected: "Rejects the request", unchecked: "Not checked" };

/** Lists the webhooks, and whether the API server would call each one. */
function Matches({ matches }: { matches: readonly WebhookMatch[] }) {
  const count = (wanted: WebhookMatch["answer"]) => matches.filter(({ answer }) => answer === wanted).length;
  return (
    <>
      <p role="status">
        The API server calls {count("called")} of {matches.length} webhooks.
        {count("unchecked") > 0 && ` Only the cluster can decide for ${count("unchecked")} more.`}
      </p>
      <ul class="matches">
        {matches.map(({ phase, webhook, answer, reason }) => (
          <li>
            <b class={answer === "called" ? "called" : "excluded"}>{ANSWERS[answer]}</b>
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
  const [matches, setMatches] = useState<readonly WebhookMatch[]>();
  const [errorMessage, setErrorMessage] = useState("");
  useEffect(() => {
    explain(request).then(setMatches, (error: Error) => setErrorMessage(error.message));
  }, [request]);
  if (errorMessage) return <p class="problem">{errorMessage}</p>;
  return matches && <Matches matches={matches} />;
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
