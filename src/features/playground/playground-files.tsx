import { type ReactNode, type SyntheticEvent, useMemo, useState } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import type { Session } from "../../runtime/protocol/session.ts";
import { playgroundText } from "./text/playground.ts";
import { Files } from "../../workbench/editor/files.tsx";
import { FILE_LENGTH_MAX } from "../../workbench/editor/size-limit.tsx";
import { ChooseFiles } from "../../workbench/files/choose-files.tsx";
import { loadSources } from "../../workbench/files/load-sources.ts";
import { type Source, sourcesIn } from "../../workbench/files/sources.ts";
import { syncLabFiles, useFiles } from "../../workbench/session/use-files.ts";
import { useSession } from "../../workbench/session/use-session.ts";
import { canBeSaved, topNamesOf, uniqueFileName, withUniqueNames } from "../../workbench/files/incoming-files.ts";

interface Props {
  readonly card: BenchCard;
  readonly session: Session;
  readonly onApply: () => void;
}

type Texts = Readonly<Record<string, string>>;

/** With more files than this, they are chosen from a list. */
const TABS_MAX = 8;

/** The editor, with ways to add files. The files are part of the cluster, so they are stored, shared and forked with it. */
export function PlaygroundFiles({ card, session, onApply }: Props): ReactNode {
  const sync = useMemo(() => syncLabFiles(session), [session]);
  const saved = useFiles(sync);
  const { write } = sync;
  const unsaved = useSession(session, (state) => state.frame?.unsavedFiles);
  const files = useMemo(() => ({ ...unsaved, ...saved }), [unsaved, saved]);
  const paths = useMemo(() => Object.keys(files).filter((path) => isEditable(files[path])), [files]);
  const [opened, setOpened] = useState<string>();
  const [status, setStatus] = useState<readonly string[]>([]);
  const addAll = async (sources: readonly Source[]): Promise<void> => {
    setStatus([playgroundText.reading()]);
    const read = await loadSources(sources);
    if (read.kind === "refused") return setStatus([read.message]);
    const added = withUniqueNames(read.files, files);
    session.addFiles(added, { isSaved: canBeSaved(added, saved) });
    setOpened((before) => firstToOpen(added) ?? before);
    setStatus([describeAdded(added), ...read.skipped]);
  };
  /** Plain text goes on to the editor. */
  const receive = (event: SyntheticEvent, transfer: DataTransfer): void => {
    const sources = sourcesIn(transfer);
    if (sources.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
    void addAll(sources);
  };
  const create = (): void => {
    const preferredName = window.prompt(playgroundText.fileName(), "app.yaml");
    if (preferredName === null) return;
    const name = uniqueFileName(preferredName, topNamesOf(files));
    write(name, "");
    setOpened(name);
    setStatus([playgroundText.added({ name })]);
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
      <Files key={opened} card={card} first={opened} files={shown} onEdit={write} onApply={onApply} />
      <div className="pg-file-buttons">
        {isListed ? <FileList paths={paths} opened={current} onOpen={setOpened} /> : null}
        <button type="button" onClick={create}>
          {playgroundText.newFile()}
        </button>
        <ChooseFiles kind="files" onChoose={(sources) => void addAll(sources)}>
          {playgroundText.upload()}
        </ChooseFiles>
        <ChooseFiles kind="directory" onChoose={(sources) => void addAll(sources)}>
          {playgroundText.uploadDirectory()}
        </ChooseFiles>
        <Status lines={status} unsavedCount={Object.keys(unsaved ?? {}).length} />
      </div>
    </div>
  );
}

function Status({
  lines,
  unsavedCount,
}: {
  readonly lines: readonly string[];
  readonly unsavedCount: number;
}): ReactNode {
  const [summary = playgroundText.drop(), ...skipped] = lines;
  return (
    <>
      <small role="status">
        {summary} {unsavedCount === 0 ? null : <b>{playgroundText.notSaved({ count: unsavedCount })}</b>}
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

/** Apply reads only the top level, so a directory comes with the command that deploys it. */
function describeAdded(added: Texts): string {
  const count = Object.keys(added).length;
  const [name = "", ...others] = topNamesOf(added);
  if (count === 0 || others.length > 0) return playgroundText.addedFiles({ count });
  if (Object.hasOwn(added, name)) return playgroundText.added({ name });
  const has = (file: string): boolean => Object.hasOwn(added, `${name}/${file}`);
  const apply = has("kustomization.yaml") ? `kubectl apply -k ${name}` : `kubectl apply -R -f ${name}`;
  return playgroundText.addedDirectory({
    name,
    count,
    command: has("Chart.yaml") ? `helm install app ./${name}` : apply,
  });
}
