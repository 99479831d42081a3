import { useId } from "preact/hooks";
import { type Entry, getDocsPage } from "../catalog.ts";
import type { Schema } from "../messages.ts";
import type { ConfigTexts, State } from "../state.ts";
import { DocsLink } from "./navigation.tsx";

/** Renders the parts of a description that are in backticks as code. */
const formatCode = (text = "") => text.split("`").map((part, index) => (index % 2 === 1 ? <code>{part}</code> : part));

const MAX_TEXTAREA_ROWS = 12;

interface FieldProps {
  name: string;
  schema: Schema;
  isRequired?: boolean | undefined;
  text: string;
  onChange: (text: string) => void;
}

/** A form field for one property of a JSON Schema. `config-texts.ts` parses its text. */
function Field({ name, schema, isRequired, text, onChange }: FieldProps) {
  const id = useId();
  const { type, items, description, examples } = schema;
  const choices = type === "boolean" ? [true, false] : schema.enum;
  const isYaml = type === "object" || items?.type === "object";
  const format = (value: unknown) => {
    if (typeof value === "string") return value;
    return Array.isArray(value) && !isYaml ? value.join(", ") : JSON.stringify(value);
  };
  const example = examples && `For example: ${format(examples[0])}`;
  const placeholder = schema.default === undefined ? example : format(schema.default);
  const controlProps = {
    id,
    value: text,
    "aria-describedby": `${id}-help`,
    spellcheck: false,
    onInput: (event: Event) => onChange((event.target as HTMLInputElement).value),
  };
  const renderControl = () => {
    if (choices) {
      return (
        <select {...controlProps}>
          <option value="">{placeholder ? `default: ${placeholder}` : "not set"}</option>
          {choices.map((choice) => (
            <option value={format(choice)}>{format(choice)}</option>
          ))}
        </select>
      );
    }
    if (!isYaml) return <input {...controlProps} placeholder={placeholder} autocapitalize="off" />;
    return (
      <textarea
        {...controlProps}
        placeholder={placeholder}
        rows={Math.min(MAX_TEXTAREA_ROWS, text.split("\n").length + 1)}
      />
    );
  };
  const hints: string[] = [];
  if (isRequired) hints.push("required");
  if (isYaml) hints.push("YAML");
  else if (type === "array") hints.push("with commas");
  return (
    <div class="form-field">
      <label for={id}>
        {name} <small>{hints.join(", ")}</small>
      </label>
      {renderControl()}
      <small id={`${id}-help`}>{formatCode(description)}</small>
    </div>
  );
}

interface ConfigFormProps {
  schema: Schema | undefined;
  texts: ConfigTexts;
  onChange: (texts: ConfigTexts) => void;
}

export function ConfigForm({ schema, texts, onChange }: ConfigFormProps) {
  return (
    <div class="form">
      {Object.entries(schema?.properties ?? {}).map(([name, property]) => (
        <Field
          key={name}
          name={name}
          schema={property}
          isRequired={schema?.required?.includes(name)}
          text={Object.hasOwn(texts, name) ? (texts[name] ?? "") : ""}
          onChange={(text) => onChange({ ...texts, [name]: text })}
        />
      ))}
    </div>
  );
}

export interface StateProps {
  state: State;
  change: (changes: Partial<State>) => void;
}

/** The built-in policies, each with its form, and the settings of the webhook. */
export function Policies({
  state: { policies, webhook },
  change,
  catalog,
  lastOptions,
}: StateProps & { catalog: readonly Entry[]; lastOptions: State["policies"] }) {
  return (
    <>
      <ul class="policies">
        {catalog.map(({ name, description, schema, state: exampleState }) => {
          // `texts` is undefined unless the policy is selected. The first selection has the example's configuration.
          const { [name]: texts, ...otherPolicies } = policies;
          const nextTexts = lastOptions[name] ?? exampleState.policies?.[name] ?? {};
          const toggle = () => change({ policies: texts ? otherPolicies : { ...policies, [name]: nextTexts } });
          return (
            <li>
              <label>
                <input type="checkbox" checked={texts !== undefined} onChange={toggle} />
                <b>{name}</b>{" "}
                <span>
                  {description}. <DocsLink page={getDocsPage(name)}>Documentation</DocsLink>
                </span>
              </label>
              {texts && (
                <ConfigForm
                  schema={schema}
                  texts={texts}
                  onChange={(changed) => change({ policies: { ...policies, [name]: changed } })}
                />
              )}
            </li>
          );
        })}
      </ul>
      <Field
        name="Webhook settings"
        schema={{
          type: "object",
          description:
            "`podTemplates: deny` also denies workloads whose Pods would be denied. The Enforcement menu above the result shows and changes `enforcement`.",
        }}
        text={webhook}
        onChange={(text) => change({ webhook: text })}
      />
    </>
  );
}

const REQUEST_FIELDS = [
  { key: "namespace", name: "Namespace", schema: { default: "default" } },
  { key: "user", name: "User", schema: { default: "kubernetes-admin" } },
  { key: "groups", name: "Groups", schema: { type: "array" } },
] as const;

/** The parts of a request that are not in the manifest. */
export function RequestForm({ state, change }: StateProps) {
  return (
    <div class="form columns">
      <label class="form-field">
        Command
        <select
          value={state.command}
          onInput={({ currentTarget }) => change({ command: currentTarget.value as State["command"] })}
        >
          <option value="apply">kubectl apply</option>
          <option value="delete">kubectl delete</option>
        </select>
      </label>
      {REQUEST_FIELDS.map(({ key, name, schema }) => (
        <Field name={name} schema={schema} text={state[key]} onChange={(text) => change({ [key]: text })} />
      ))}
      <label class="switch">
        <input type="checkbox" checked={state.can} onChange={() => change({ can: !state.can })} />
        <span>
          The user has every permission that a plugin checks with <code>can()</code>
        </span>
      </label>
    </div>
  );
}
