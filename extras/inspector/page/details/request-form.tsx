import type { YamlEditor } from "@gatewright/ui/editor";
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { FormValues } from "../drafts/draft-store.ts";
import type { Form } from "../drafts/use-form.ts";

interface RequestFormProps {
  form: Form<unknown>;
  /** Returns the index of the line on which the cursor starts, unless there is a draft. */
  findFirstLine?: () => number;
  submitLabel: string;
  /** Whether the user writes a new request, for which the form also asks for the operation and the resource. */
  isNew?: boolean;
  onSubmit: () => void;
  /** The result of the last submission. */
  children?: ComponentChildren;
}

/** Lazily mounts the YAML editor, and connects it to the form. */
function useEditor(props: RequestFormProps) {
  const container = useRef<HTMLDivElement>(null);
  const [editor, setEditor] = useState<YamlEditor>();
  // The editor keeps its callbacks from the first render.
  const latest = useRef(props);
  latest.current = props;

  useEffect(() => {
    let created: YamlEditor | undefined;
    let isUnmounted = false;
    // Opening a draft saves it again, so that a reload returns to this one.
    latest.current.form.change({});
    // Import lazily, so that the page renders without waiting for the editor.
    void import("@gatewright/ui/editor").then(({ createEditor }) => {
      if (isUnmounted) return;
      const { form, findFirstLine } = latest.current;
      created = createEditor(container.current as HTMLElement, {
        text: form.values.text,
        lineIndex: form.draft?.lineIndex ?? findFirstLine?.() ?? 0,
        onChange: (text, lineIndex) => latest.current.form.change({ text }, lineIndex),
        onSubmit: () => latest.current.onSubmit(),
      });
      setEditor(created);
    });
    return () => {
      isUnmounted = true;
      created?.destroy();
    };
  }, []);
  const { issue } = props.form;
  useEffect(() => editor?.markLine(issue?.line), [editor, issue]);

  return { container, editor };
}

/** A form for editing the user and the object of a request. */
export function RequestForm(props: RequestFormProps) {
  const { form, submitLabel, isNew, onSubmit, children } = props;
  const { container, editor } = useEditor(props);
  const message = useRef<HTMLParagraphElement>(null);
  useEffect(() => message.current?.scrollIntoView({ block: "nearest" }), [form.issue]);
  const bind = (name: keyof FormValues) => ({
    name,
    value: form.values[name],
    // The browser must not remember what a draft contains.
    autocomplete: "off",
    onInput: (event: { currentTarget: { value: string } }) => form.change({ [name]: event.currentTarget.value }),
  });
  const submit = (event: Event) => {
    event.preventDefault();
    onSubmit();
  };
  const reset = () => {
    editor?.setText(form.original.text);
    form.change(form.original);
  };

  return (
    <form class="request" onSubmit={submit}>
      {isNew && (
        <div class="fields">
          <label>
            Operation
            <select {...bind("operation")}>
              <option>CREATE</option>
              <option>UPDATE</option>
              <option>DELETE</option>
            </select>
          </label>
          <label>
            Resource
            <input {...bind("resource")} placeholder="from the kind" />
          </label>
        </div>
      )}
      <div class="fields">
        <label>
          User
          <input {...bind("user")} />
        </label>
        <label>
          Groups
          <input {...bind("groups")} />
        </label>
      </div>
      <div class="editor" ref={container} />
      {form.issue && (
        <p ref={message} class="problem" role="alert">
          {form.issue.message}
        </p>
      )}
      {form.isOnlyInMemory && (
        <p class="problem" role="alert">
          The browser's session storage is full or blocked, so a reload will lose your last edits.
        </p>
      )}
      <div class="buttons">
        <button type="submit" class="primary" disabled={form.isBusy} title="Ctrl+Enter">
          {submitLabel}
        </button>
        {form.isEdited && (
          <button type="button" onClick={reset}>
            Reset to the {isNew ? "example" : "original"}
          </button>
        )}
      </div>
      <p class="stale-notice" role="status">
        {form.isStale && "This result is stale, because the request has changed since then."}
      </p>
      <div class={form.isStale ? "stale-result" : undefined}>{children}</div>
    </form>
  );
}
