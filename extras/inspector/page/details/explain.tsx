import type { AdmissionRequest } from "@gatewright/core";
import type { WebhookMatch } from "@gatewright/simulator";
import { useEffect, useState } from "preact/hooks";
import type { Explanation, ManifestRequest } from "../../src/protocol/api.ts";
import type { FormValues } from "../drafts/draft-store.ts";
import { postInput, toUserInfo } from "../drafts/form-values.ts";
import { useForm } from "../drafts/use-form.ts";
import { post } from "../state/connection.ts";
import { RequestForm } from "./request-form.tsx";

const example: FormValues = {
  text: `apiVersion: v1
kind: Pod
metadata:
  name: web
  namespace: default
spec:
  containers:
    - name: web
      image: nginx
`,
  user: "kubernetes-admin",
  groups: "system:authenticated",
  operation: "CREATE",
  resource: "",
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

/** Explains why each webhook does or doesn't match a recorded request. */
export function ExplainReview({ request }: { request: AdmissionRequest }) {
  const [matches, setMatches] = useState<readonly WebhookMatch[]>();
  const [errorMessage, setErrorMessage] = useState("");
  useEffect(() => {
    post<WebhookMatch[]>("api/explain", request).then(setMatches, (error: Error) => setErrorMessage(error.message));
  }, [request]);
  if (errorMessage) return <p class="problem">{errorMessage}</p>;
  return matches && <Matches matches={matches} />;
}

function explainManifest(values: FormValues): Promise<Explanation> {
  const { text, operation, resource } = values;
  const body: ManifestRequest = { text, operation, resource, userInfo: toUserInfo(values, {}) };
  return postInput("api/explain-manifest", body);
}

/** Explains why each webhook does or doesn't match an object that the user enters. */
export function ExplainObject() {
  const form = useForm<Explanation>(undefined, example);
  const { result } = form;
  return (
    <RequestForm form={form} isNew submitLabel="Explain" onSubmit={() => void form.submit(explainManifest)}>
      {result && (
        <>
          <h3>{result.summary}</h3>
          {result.assumptions.map((assumption) => (
            <p class="assumption">{assumption}</p>
          ))}
          {result.missingNamespace && (
            <p class="problem">
              The namespace {result.missingNamespace} doesn't exist, so the API server rejects the request before it
              calls a webhook. Once the namespace exists:
            </p>
          )}
          <Matches matches={result.matches} />
        </>
      )}
    </RequestForm>
  );
}
