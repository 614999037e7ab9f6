import { useState } from "react";
import type { Session } from "../../runtime/protocol/session.ts";
import { askToConfirm, confirmThen } from "../../ui/confirm.ts";
import {
  canBeSaved,
  plainName,
  replacedBy,
  topNamesOf,
  uniqueFileName,
  withPlainNames,
} from "../../workbench/files/incoming-files.ts";
import { loadSources } from "../../workbench/files/load-sources.ts";
import type { Source } from "../../workbench/files/sources.ts";
import { playgroundText } from "./text/playground.ts";

type Texts = Readonly<Record<string, string>>;

interface FileActions {
  /** What the latest action did, and then the files that it skipped. */
  readonly status: readonly string[];
  readonly open: (sources: readonly Source[]) => void;
  readonly create: () => void;
  readonly rename: (path: string) => void;
  readonly remove: (path: string) => void;
}

interface Status {
  readonly lines: readonly string[];
  /** It is shown only while these files exist. */
  readonly about?: readonly string[];
}

/** Adds, renames and deletes the playground's files. Whatever would discard a file's text asks first. */
export function useFileActions(session: Session, files: Texts, onAdded: (added: Texts) => void): FileActions {
  const [{ lines, about = [] }, setStatus] = useState<Status>({ lines: [] });
  const put = (added: Texts, removed: readonly string[], told: readonly string[]): void => {
    const saved = Object.entries(session.state().frame?.files ?? {});
    const others = saved.filter(([path]) => !Object.hasOwn(added, path) && !removed.includes(path));
    const deletions = Object.fromEntries(removed.map((path) => [path, null]));
    session.addFiles({ ...deletions, ...added }, { isSaved: canBeSaved(added, Object.fromEntries(others)) });
    onAdded(added);
    setStatus({ lines: told, about: Object.keys(added) });
  };
  const open = async (sources: readonly Source[]): Promise<void> => {
    setStatus({ lines: [playgroundText.reading()] });
    const read = await loadSources(sources);
    setStatus({ lines: read.kind === "refused" ? [read.message] : [] });
    if (read.kind === "refused") return;
    const added = withPlainNames(read.files);
    const { frame } = session.state();
    const replaced = replacedBy(added, { ...frame?.unsavedFiles, ...frame?.files });
    const names = topNamesOf(replaced).join(", ");
    if (names === "" || (await askToConfirm(playgroundText.replaceSure({ names }), playgroundText.replace())))
      put(added, Object.keys(replaced), [describeAdded(added), ...read.skipped]);
  };
  return {
    status: about.every((path) => Object.hasOwn(files, path)) ? lines : [],
    open: (sources) => void open(sources),
    create: () => {
      const preferred = window.prompt(playgroundText.fileName(), "app.yaml");
      if (preferred === null) return;
      const name = uniqueFileName(preferred, topNamesOf(files));
      put({ [name]: "" }, [], [playgroundText.added({ name })]);
    },
    rename: (path) => {
      const preferred = window.prompt(playgroundText.newName({ name: path }), path)?.trim() ?? "";
      const name = preferred.split("/").map(plainName).join("/");
      if (preferred === "" || preferred === path || name === path) return;
      const taken = Object.keys(files).find((other) => isWithin(other, name) || isWithin(name, other));
      if (taken === undefined) put({ [name]: files[path] ?? "" }, [path], []);
      else setStatus({ lines: [playgroundText.taken({ name: taken })], about: [taken] });
    },
    remove: (path) =>
      confirmThen(playgroundText.deleteSure({ name: path }), playgroundText.delete(), () => put({}, [path], [])),
  };
}

function isWithin(path: string, directory: string): boolean {
  return `${path}/`.startsWith(`${directory}/`);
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
