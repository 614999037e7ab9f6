import { type ReactNode, type SyntheticEvent, useMemo, useState } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import type { Session } from "../../runtime/protocol/session.ts";
import { playgroundText } from "./text/playground.ts";
import { Files } from "../../workbench/editor/files.tsx";
import { FILE_LENGTH_MAX } from "../../workbench/editor/size-limit.tsx";
import { ChooseFiles } from "../../workbench/files/choose-files.tsx";
import { sourcesIn } from "../../workbench/files/sources.ts";
import { syncPlaygroundFiles, useFiles } from "../../workbench/session/use-files.ts";
import { useSession } from "../../workbench/session/use-session.ts";
import { skippedByApply } from "../../workbench/files/incoming-files.ts";
import { useFileActions } from "./use-file-actions.ts";

interface Props {
  readonly card: BenchCard;
  readonly session: Session;
  readonly onApply: () => void;
}

type Texts = Readonly<Record<string, string>>;

/** With more files than this, they are chosen from a list. */
const TABS_MAX = 8;

/** The editor, with ways to add, rename and delete files. The files are part of the cluster, so they are stored, shared and forked with it. */
export function PlaygroundFiles({ card, session, onApply }: Props): ReactNode {
  const sync = useMemo(() => syncPlaygroundFiles(session), [session]);
  const saved = useFiles(sync);
  const { write } = sync;
  const unsaved = useSession(session, (state) => state.frame?.unsavedFiles);
  const files = useMemo(() => ({ ...unsaved, ...saved }), [unsaved, saved]);
  const paths = useMemo(() => Object.keys(files).filter((path) => isEditable(files[path])), [files]);
  const [opened, setOpened] = useState<string>();
  const actions = useFileActions(session, files, (added) => setOpened((before) => firstToOpen(added) ?? before));
  /** Plain text goes on to the editor. */
  const receive = (event: SyntheticEvent, transfer: DataTransfer): void => {
    const sources = sourcesIn(transfer);
    if (sources.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
    actions.open(sources);
  };
  const isListed = paths.length > TABS_MAX;
  const current = paths.find((path) => path === opened) ?? paths[0] ?? "";
  const tabs = isListed ? [current] : paths;
  const shown = Object.fromEntries(tabs.map((path) => [path, files[path] ?? ""]));
  return (
    <div
      className="pg-files"
      onDragOverCapture={(event) => (event.dataTransfer.types.includes("Files") ? event.preventDefault() : undefined)}
      onDropCapture={(event) => receive(event, event.dataTransfer)}
      onPasteCapture={(event) => receive(event, event.clipboardData)}
    >
      <Files card={card} path={current} onOpen={setOpened} files={shown} onEdit={write} onApply={onApply} />
      <div className="pg-file-buttons">
        {isListed ? <FileList paths={paths} opened={current} onOpen={setOpened} /> : null}
        <button type="button" onClick={actions.create}>
          {playgroundText.newFile()}
        </button>
        <button type="button" disabled={current === ""} onClick={() => actions.rename(current)}>
          {playgroundText.rename()}
        </button>
        <button type="button" disabled={current === ""} onClick={() => actions.remove(current)}>
          {playgroundText.delete()}
        </button>
        <ChooseFiles kind="files" onChoose={actions.open}>
          {playgroundText.upload()}
        </ChooseFiles>
        <ChooseFiles kind="directory" onChoose={actions.open}>
          {playgroundText.uploadDirectory()}
        </ChooseFiles>
        <Status
          lines={actions.status}
          unsavedCount={Object.keys(unsaved ?? {}).length}
          unapplied={skippedByApply(files, current)}
        />
      </div>
    </div>
  );
}

interface StatusProps {
  readonly lines: readonly string[];
  readonly unsavedCount: number;
  readonly unapplied: readonly string[];
}

function Status({ lines, unsavedCount, unapplied }: StatusProps): ReactNode {
  const [summary = playgroundText.drop(), ...skipped] = lines;
  return (
    <>
      <small role="status">
        {summary} {unsavedCount === 0 ? null : <b>{playgroundText.notSaved({ count: unsavedCount })}</b>}
        {unapplied.length === 0 ? null : <b>{playgroundText.notApplied({ names: unapplied.join(", ") })}</b>}
      </small>
      {skipped.length === 0 ? null : (
        <details>
          <summary>{playgroundText.skipped()}</summary>
          <ul tabIndex={0}>
            {skipped.map((line) => (
              <li key={line}>{line}</li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}

interface ListProps {
  readonly paths: readonly string[];
  readonly opened: string;
  readonly onOpen: (path: string) => void;
}

function FileList({ paths, opened, onOpen }: ListProps): ReactNode {
  const label = playgroundText.allFiles({ count: paths.length });
  return (
    <select className="wb-select" aria-label={label} value={opened} onChange={({ target }) => onOpen(target.value)}>
      {paths.toSorted().map((path) => (
        <option key={path}>{path}</option>
      ))}
    </select>
  );
}

/** An editor would damage a binary file, and a very large one would freeze the tab. */
function isEditable(text = ""): boolean {
  return text.length <= FILE_LENGTH_MAX && text.isWellFormed() && !text.includes("\0");
}

function firstToOpen(added: Texts): string | undefined {
  const byDepth = Object.keys(added)
    .filter((path) => isEditable(added[path]))
    .toSorted((a, b) => a.split("/").length - b.split("/").length);
  return byDepth.find((path) => /\.ya?ml$/.test(path)) ?? byDepth[0];
}
