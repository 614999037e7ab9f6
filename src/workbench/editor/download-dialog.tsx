import { type ReactNode, useLayoutEffect, useRef, useState } from "react";
import type { OpenEditor, Session } from "../../runtime/protocol/session.ts";
import { downloadText } from "../text/download.ts";
import { readTextFile } from "./read-text-file.ts";
import { CodeArea } from "./code-area.tsx";
import { SizeLimit } from "./size-limit.tsx";

/**
 * Asks the learner to supply the file at an internet URL, which the simulation cannot fetch. The command fails without
 * it.
 */
export function DownloadDialog({
  session,
  editing,
}: {
  readonly session: Session;
  readonly editing: OpenEditor;
}): ReactNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const [text, setText] = useState("");
  const [isRefused, setRefused] = useState(false);
  useLayoutEffect(() => {
    const element = dialog.current;
    element?.showModal();
    element?.querySelector("textarea")?.focus();
    return () => element?.close();
  }, []);
  const close = (contents: string): void => session.command(editing.line, contents);
  const loadFile = async (file: File | undefined): Promise<void> => {
    const read = file && (await readTextFile(file));
    setRefused(read !== undefined && read.kind !== "text");
    if (read?.kind === "text") setText(read.text);
  };
  return (
    <dialog
      ref={dialog}
      className="wb-dialog"
      aria-label={downloadText.title()}
      onCancel={(event) => {
        event.preventDefault();
        if (text === "") close("");
      }}
    >
      <h3>{downloadText.title()}</h3>
      <p style={{ overflowWrap: "anywhere" }}>
        {downloadText.help()}{" "}
        <a href={editing.url} target="_blank" rel="noreferrer">
          {editing.url}
        </a>
      </p>
      <div
        onDragOverCapture={(event) => event.preventDefault()}
        onDropCapture={(event) => {
          if (event.dataTransfer.files.length === 0) return;
          event.preventDefault();
          void loadFile(event.dataTransfer.files[0]);
        }}
      >
        <SizeLimit onEdit={setText}>
          {(edit) => <CodeArea path={editing.path} text={text} isEditable onEdit={edit} />}
        </SizeLimit>
      </div>
      <p className="wb-dialog-foot">
        <button type="button" className="button-main" disabled={text.trim() === ""} onClick={() => close(text)}>
          {downloadText.go()}
        </button>
        <label className="button-quiet">
          {downloadText.choose()}
          <input type="file" className="visually-hidden" onChange={({ target }) => void loadFile(target.files?.[0])} />
        </label>
        <button type="button" onClick={() => close("")}>
          {downloadText.skip()}
        </button>
        <strong role="status">{isRefused ? downloadText.refused() : ""}</strong>
      </p>
    </dialog>
  );
}
