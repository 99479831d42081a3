import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { createEditor, EditorOptions, Mark } from "./editor.ts";

interface TextEditorProps extends EditorOptions {
  /** Whether the editor may load. Before, the text is shown without colors. */
  readonly mayLoad: boolean;
  readonly marks: readonly Mark[];
  /** The line that gets the cursor. A new object moves the cursor again. */
  readonly target: { readonly line: number } | undefined;
}

export function TextEditor(props: TextEditorProps) {
  const { text, mayLoad, marks, target } = props;
  const place = useRef<HTMLDivElement>(null);
  const latest = useRef(props);
  latest.current = props;
  const [editor, setEditor] = useState<ReturnType<typeof createEditor>>();
  useEffect(() => {
    if (!mayLoad) return;
    void import("./editor.ts").then(({ createEditor }) => {
      const onChange = (changed: string) => latest.current.onChange(changed);
      if (place.current) setEditor(createEditor(place.current, { ...latest.current, onChange }));
    });
  }, [mayLoad]);
  useEffect(() => () => editor?.destroy(), [editor]);
  // A later effect could replace a newer keystroke with this text.
  useLayoutEffect(() => editor?.setText(text), [editor, text]);
  useEffect(() => editor?.setMarks(marks), [editor, marks]);
  useEffect(() => target && editor?.focusLine(target.line), [editor, target]);
  return (
    <div class="editor" ref={place}>
      {editor === undefined && <pre>{text}</pre>}
    </div>
  );
}
