/** The YAML editor. The page loads this file when an editor opens. */
import { yaml } from "@codemirror/lang-yaml";
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView, type EditorViewConfig, keymap } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { minimalSetup } from "codemirror";

const highlightStyle = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: "var(--key)" },
  { tag: tags.keyword, color: "var(--error)" },
  { tag: tags.string, color: "var(--allowed)" },
  { tag: tags.comment, color: "var(--muted)" },
]);

const theme = EditorView.theme({
  "&": { height: "100%", color: "var(--text)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.55" },
  ".cm-content": { caretColor: "var(--text)" },
  ".cm-cursor": { borderLeftColor: "var(--text)" },
  "&.cm-focused .cm-selectionBackground, .cm-selectionBackground": {
    background: "var(--selection) !important",
  },
});

/** Creates an editor for any language, which `extensions` provides. `label` is its name for screen readers. */
export function createView(
  parent: HTMLElement,
  text: string,
  label: string,
  extensions: NonNullable<EditorViewConfig["extensions"]>,
): EditorView {
  // In a shadow root, CodeMirror's styles need no <style> element, which the Content-Security-Policy forbids.
  const root = parent.shadowRoot ?? parent.attachShadow({ mode: "open" });
  return new EditorView({
    parent: root,
    root,
    doc: text,
    extensions: [
      extensions,
      minimalSetup,
      syntaxHighlighting(highlightStyle),
      theme,
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ "aria-label": label }),
    ],
  });
}

/** Moves the focus to the editor, and the cursor to the start of a line. */
export function focusLine(view: EditorView, lineIndex: number, alignment: "center" | "nearest" = "center"): void {
  const { from } = view.state.doc.line(Math.min(lineIndex + 1, view.state.doc.lines));
  view.dispatch({
    selection: { anchor: from },
    effects: EditorView.scrollIntoView(from, { y: alignment, yMargin: 60 }),
  });
  view.focus();
}

/** Creates a focused YAML editor, with the cursor in the given line. Ctrl+Enter or Cmd+Enter calls `onSubmit`. */
export function createEditor(parent: HTMLElement, text: string, lineIndex: number, onSubmit: () => void): EditorView {
  const run = () => {
    onSubmit();
    return true;
  };
  const submit = keymap.of([{ key: "Mod-Enter", run }]);
  const view = createView(parent, text, "Object as YAML", [submit, yaml()]);
  // Don't center the line, because that would also scroll the elements around the editor.
  focusLine(view, lineIndex, "nearest");
  return view;
}
