import type { EditorView } from "@codemirror/view";
import { createRequest, getPlural } from "@gatewright/core/k8s";
import { parseYaml, toYamlLines } from "@gatewright/ui/yaml";
import type { ComponentChildren } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { RecordedReview } from "../../src/protocol/recorded-review.ts";

type RecordedRequest = RecordedReview["request"];

interface RequestFormProps {
  request: RecordedRequest;
  /** The path of the object's field on which the cursor starts, such as `spec.hostNetwork`. */
  field?: string | undefined;
  submitLabel: string;
  /** Whether the user writes a new request, for which the form also asks for the operation and the resource. */
  isNew?: boolean;
  onSubmit: (request: RecordedRequest) => Promise<void>;
  /** Called if the YAML is invalid or `onSubmit` fails. */
  onError?: () => void;
  /** The result of the last submission. It's hidden after an error, because it belongs to an earlier text. */
  children?: ComponentChildren;
}

/** Returns the key of the request that holds the editable object. A DELETE has only the old object. */
const getEditedKey = ({ object }: RecordedRequest) => (object === null ? "oldObject" : "object");

/** Replaces the object of a request. Except for a subresource, also updates the request's name and namespace. */
function withObject(request: RecordedRequest, object: NonNullable<RecordedRequest["object"]>): RecordedRequest {
  const changed = { ...request, [getEditedKey(request)]: object };
  const { name, namespace } = object.metadata ?? {};
  if (request.subResource || object.metadata === undefined) return changed;
  if (name !== undefined) changed.name = name;
  if (namespace !== undefined) changed.namespace = namespace;
  return changed;
}

/** Returns the request that the API server sends to webhooks for an object. */
function toRequest(
  object: NonNullable<RecordedRequest["object"]>,
  operation: string,
  resource: string,
): RecordedRequest {
  const { apiVersion, kind } = object;
  if (!apiVersion || !kind) throw new Error("The object needs apiVersion and kind.");
  // Read from the end, because the core group has no name: `v1`, but `apps/v1`.
  const [version = "", group = ""] = apiVersion.split("/").reverse();
  return createRequest({
    // The inspector's backend sets the uid, and the form sets the user.
    uid: "",
    userInfo: {},
    operation: operation as RecordedRequest["operation"],
    resource: { group, version, resource: resource || getPlural(kind) },
    object: operation === "DELETE" ? null : object,
    oldObject: operation === "CREATE" ? null : object,
    // The inspector's backend makes it a dry run. A test case from this request must not be one.
    dryRun: false,
  });
}

/** The values of the form's inputs. Only the form for a new request has `operation` and `resource`. */
interface FormValues {
  user: string;
  /** Separated by commas or whitespace. */
  groups: string;
  operation?: string;
  resource?: string;
}

/** The form's values, with the YAML in the editor and the line of its cursor. */
interface Draft extends FormValues {
  text: string;
  lineIndex: number;
}

const readValues = (form: HTMLFormElement) => Object.fromEntries(new FormData(form)) as object as FormValues;

/** Unsent edits. Returning to the form restores the YAML, cursor line, user and groups, but not operation or resource. */
const drafts = new WeakMap<RecordedRequest, Draft>();

function toDraft(request: RecordedRequest, field: string): Draft {
  const { text, findLineIndex } = toYamlLines(request[getEditedKey(request)]);
  const { username = "", groups = [] } = request.userInfo;
  return { text, lineIndex: findLineIndex(field), user: username, groups: groups.join(", ") };
}

/** Lazily mounts the YAML editor with the request's draft, and saves the draft when the form unmounts. */
function useDraftEditor(request: RecordedRequest, field: string) {
  const form = useRef<HTMLFormElement>(null);
  const editorContainer = useRef<HTMLDivElement>(null);
  const editor = useRef<EditorView>(null);
  const draft = useMemo(() => drafts.get(request) ?? toDraft(request, field), [request]);

  useEffect(() => {
    const formElement = form.current as HTMLFormElement;
    let isUnmounted = false;
    // Import lazily, so that the page renders without waiting for the editor.
    void import("@gatewright/ui/editor").then(({ createEditor }) => {
      if (isUnmounted) return;
      const parent = editorContainer.current as HTMLElement;
      const onSubmit = () => formElement.requestSubmit();
      editor.current = createEditor(parent, draft.text, draft.lineIndex, onSubmit);
    });
    return () => {
      isUnmounted = true;
      if (editor.current === null) return;
      const { doc, selection } = editor.current.state;
      const lineIndex = doc.lineAt(selection.main.head).number - 1;
      drafts.set(request, { ...readValues(formElement), text: doc.toString(), lineIndex });
      editor.current.destroy();
    };
  }, [request]);

  return { form, editorContainer, editor, draft };
}

/** A form for editing the user and the object of a request. */
export function RequestForm(props: RequestFormProps) {
  const { request, field = "", submitLabel, isNew, onSubmit, onError, children } = props;
  const { form, editorContainer, editor, draft } = useDraftEditor(request, field);
  const [errorMessage, setErrorMessage] = useState("");
  const [isBusy, setIsBusy] = useState(false);

  const submit = async (event: Event) => {
    event.preventDefault();
    if (editor.current === null || form.current === null || isBusy) return;
    const { user, groups, operation = "", resource = "" } = readValues(form.current);
    setIsBusy(true);
    try {
      const object = parseYaml(editor.current.state.doc.toString()) as RecordedRequest["object"];
      if (typeof object !== "object" || object === null) throw new Error("The object is empty.");
      const changed = isNew ? toRequest(object, operation, resource) : withObject(request, object);
      const userInfo = {
        ...request.userInfo,
        username: user,
        groups: groups.split(/[\s,]+/).filter(Boolean),
      };
      await onSubmit({ ...changed, userInfo });
      setErrorMessage("");
    } catch (error) {
      onError?.();
      setErrorMessage((error as Error).message);
    } finally {
      setIsBusy(false);
    }
  };

  return (
    <form ref={form} class="request" onSubmit={(event) => void submit(event)}>
      {isNew && (
        <div class="fields">
          <label>
            Operation
            <select name="operation">
              <option>CREATE</option>
              <option>UPDATE</option>
              <option>DELETE</option>
            </select>
          </label>
          <label>
            Resource
            <input name="resource" placeholder="the plural of the kind" />
          </label>
        </div>
      )}
      <div class="fields">
        <label>
          User
          <input name="user" defaultValue={draft.user} />
        </label>
        <label>
          Groups
          <input name="groups" defaultValue={draft.groups} />
        </label>
      </div>
      <div class="editor" ref={editorContainer} />
      {errorMessage && (
        <p class="problem" role="alert">
          {errorMessage}
        </p>
      )}
      <button type="submit" class="primary" disabled={isBusy} title="Ctrl+Enter">
        {submitLabel}
      </button>
      {!errorMessage && children}
    </form>
  );
}
