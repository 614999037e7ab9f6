import {
  type KeyboardEvent,
  lazy,
  type ReactNode,
  type RefObject,
  Suspense,
  useLayoutEffect,
  useRef,
  useState,
} from "react";
import { LoadBoundary } from "../../ui/loading/load-boundary.tsx";
import type { Drafts } from "../../runtime/protocol/draft.ts";
import type { OpenEditor, Session } from "../../runtime/protocol/session.ts";
import { workbenchText } from "../text/workbench.ts";
import { useSession } from "../session/use-session.ts";
import { CodeArea } from "./code-area.tsx";
import { type NanoPrompt, nanoKey } from "./nano-keys.ts";
import { supportsMonaco } from "./screen.ts";
import { SizeLimit } from "./size-limit.tsx";
import { isComposing } from "../../ui/input-method.ts";

const VimEditor = lazy(async () => ({ default: await (await import("./vim-editor.tsx")).loadVimEditor() }));

/** `kubectl edit` opens the plain editor, which a beginner can leave. So does `vi` where there is no keyboard. */
function editorFor(line: string): "vim" | "nano" | "plain" {
  if (/(?:^|[\s;&|=])nano\s/.test(line)) return "nano";
  return /(?:^|[\s;&|=])vim?\s/.test(line) && supportsMonaco() ? "vim" : "plain";
}

const DownloadDialog = lazy(async () => ({ default: (await import("./download-dialog.tsx")).DownloadDialog }));

interface Props {
  readonly session: Session;
  readonly editing: OpenEditor;
  /** Whether the editor covers only the terminal, so that the task can be read beside it. */
  readonly isInline?: boolean;
  /** Where the text is kept for a reload. */
  readonly drafts: Drafts | undefined;
}

/** What a command waits for: an editor, or a file of the internet. */
export function EditDialog(props: Omit<Props, "editing">): ReactNode {
  const editing = useSession(props.session, (state) => state.frame?.editing);
  if (editing === undefined) return null;
  if (editing.url === undefined) return <Editor key={editing.text} {...props} editing={editing} />;
  return (
    <LoadBoundary>
      <Suspense>
        <DownloadDialog key={editing.url} {...props} editing={editing} />
      </Suspense>
    </LoadBoundary>
  );
}

/** The editor that `kubectl edit`, `vi` or `nano` opens. Closing it hands the text that was saved last back to the command. */
function Editor({ session, editing, isInline = false, drafts }: Props): ReactNode {
  const dialog = useOpenDialog(isInline);
  const [editor] = useState(() => editorFor(editing.line));
  const [text, setText] = useState(() => drafts?.current()?.text ?? editing.text);
  const [saved, setSaved] = useState(() => drafts?.current()?.written ?? editing.text);
  useLayoutEffect(() => drafts?.set({ text, written: saved }), [drafts, text, saved]);
  const [prompt, setPrompt] = useState<NanoPrompt>();
  const close = (contents: string): void => session.command(editing.line, contents);
  const press = (event: KeyboardEvent): void => {
    if (isComposing(event.nativeEvent)) return;
    const key = `${event.ctrlKey || event.metaKey ? "^" : ""}${event.key.toLowerCase()}`;
    const reaction = editor === "nano" ? nanoKey(prompt, key, text !== saved) : undefined;
    if (reaction !== undefined) {
      setPrompt(reaction.prompt);
      if (reaction.saves === true) setSaved(text);
      if (reaction.exits === true) close(reaction.saves === true ? text : saved);
    } else if (key === "^s" && editor === "plain") close(text);
    // A text that was changed is never lost by one key, and Esc belongs to Vim.
    else if (key !== "escape" || (editor === "plain" && text === saved)) return;
    event.preventDefault();
  };
  const help = { vim: workbenchText.vimHelp, nano: workbenchText.nanoHelp, plain: workbenchText.editHelp }[editor]();
  const isWritten = saved === text && saved !== editing.text;
  const question =
    prompt === "modified" ? workbenchText.nanoAsks() : prompt && workbenchText.nanoName({ path: editing.path });
  return (
    <dialog
      ref={dialog}
      className="wb-dialog"
      aria-label={workbenchText.edit({ line: editing.line })}
      onKeyDown={press}
      onCancel={(event) => {
        event.preventDefault();
        if (editor === "plain" && text === saved) close(saved);
      }}
    >
      <h3>{workbenchText.edit({ line: editing.line })}</h3>
      <SizeLimit onEdit={setText}>
        {(edit) =>
          editor === "vim" ? (
            <LoadBoundary>
              <Suspense fallback={<div className="wb-vim" tabIndex={-1} />}>
                <VimEditor
                  path={editing.path}
                  text={saved}
                  draft={text}
                  onEdit={edit}
                  onWrite={setSaved}
                  onQuit={close}
                />
              </Suspense>
            </LoadBoundary>
          ) : (
            <CodeArea path={editing.path} text={text} isEditable onEdit={edit} />
          )
        }
      </SizeLimit>
      <p className="wb-dialog-foot">
        <button type="button" className="button-main" onClick={() => close(text)}>
          {workbenchText.save()}
        </button>
        <button type="button" onClick={() => close(saved)}>
          {workbenchText.discard()}
        </button>
        <span className="wb-help">{help}</span>
        <strong role="status">{question ?? (isWritten ? workbenchText.written() : "")}</strong>
      </p>
    </dialog>
  );
}

function useOpenDialog(isInline: boolean): RefObject<HTMLDialogElement | null> {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const element = dialog.current;
    if (isInline) element?.show();
    else element?.showModal();
    // Closing it returns the focus to the terminal.
    return () => element?.close();
  }, [isInline]);
  return dialog;
}
