/** The YAML editor. The page loads this file when an editor opens. */
import { yaml } from "@codemirror/lang-yaml";
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { Decoration, EditorView, type EditorViewConfig, keymap, lineNumbers } from "@codemirror/view";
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

const markTheme = EditorView.theme({
  ".cm-gutters": { border: "0", background: "none", color: "var(--muted)" },
  // Use a translucent color, because the selection is drawn behind the lines.
  ".invalid": { background: "rgb(255 60 80 / 0.14)", boxShadow: "inset 3px 0 var(--denied)" },
});

export interface YamlEditorOptions {
  readonly text: string;
  /** The line on which the cursor starts. */
  readonly lineIndex: number;
  /** Called after each edit, with the line of the cursor. */
  readonly onChange: (text: string, lineIndex: number) => void;
  /** Called for Ctrl+Enter or Cmd+Enter. */
  readonly onSubmit: () => void;
}

export interface YamlEditor {
  /** Replaces the text as an edit that the user can undo. */
  setText(text: string): void;
  /** Marks a line as invalid until the next edit, and scrolls to it. Lines start at 1. Undefined removes the mark. */
  markLine(line: number | undefined): void;
  destroy(): void;
}

/** Creates a focused YAML editor with line numbers. */
export function createEditor(parent: HTMLElement, options: YamlEditorOptions): YamlEditor {
  const { text, lineIndex, onChange, onSubmit } = options;
  const run = () => {
    onSubmit();
    return true;
  };
  let mark: { readonly doc: object; readonly from: number } | undefined;
  const view = createView(parent, text, "Object as YAML", [
    [keymap.of([{ key: "Mod-Enter", run }]), yaml(), lineNumbers(), markTheme],
    EditorView.decorations.of(({ state }) =>
      mark?.doc === state.doc
        ? Decoration.set(Decoration.line({ class: "invalid" }).range(mark.from))
        : Decoration.none,
    ),
    EditorView.updateListener.of(({ docChanged, state: { doc, selection } }) => {
      if (docChanged) onChange(doc.toString(), doc.lineAt(selection.main.head).number - 1);
    }),
  ]);
  // Don't center the line, because that would also scroll the elements around the editor.
  focusLine(view, lineIndex, "nearest");
  return {
    setText(insert) {
      view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } });
      view.focus();
    },
    markLine(line) {
      const { doc } = view.state;
      mark = line === undefined ? undefined : { doc, from: doc.line(Math.max(1, Math.min(line, doc.lines))).from };
      view.dispatch({ effects: mark ? EditorView.scrollIntoView(mark.from, { y: "nearest", yMargin: 60 }) : [] });
    },
    destroy: () => view.destroy(),
  };
}
