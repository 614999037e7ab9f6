import { handInFor, isBelow } from "@workbook/labs";
import { type KeyboardEvent, type ReactNode, useState } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { workbenchText } from "../text/workbench.ts";
import { confirmThen } from "../../ui/confirm.ts";
import { useRegionLabel } from "../../ui/region-label.ts";
import { SizeLimit } from "./size-limit.tsx";
import { TextEditor } from "./text-editor.tsx";

interface Props {
  readonly card: BenchCard;
  /** The file that is shown first, where that is not the lab's first editable one. */
  readonly first?: string | undefined;
  /** The file that is shown, if the caller chooses it. */
  readonly path?: string | undefined;
  readonly files: Readonly<Record<string, string>>;
  readonly onEdit: (path: string, text: string) => void;
  /** Types the commands that hand the files in. */
  readonly onApply: (() => void) | undefined;
  /** Whether only the names are shown. Choosing one calls `onOpen`. */
  readonly isCollapsed?: boolean;
  readonly onOpen?: (path: string) => void;
  /** It may resize the pane, so it is not called for the button below the editor, which would move away from the click. */
  readonly onFocus?: () => void;
  /** Whether it is part of a first frame, which never loads Monaco. */
  readonly isEarly?: boolean;
  /** Further buttons. They get the function that shows a file. */
  readonly tools?: ((open: (path: string) => void) => ReactNode) | undefined;
}

/** The learner's files: one tab each. */
export function Files(props: Props): ReactNode {
  const { card, first, files, onEdit, onApply, isCollapsed = false, onOpen, isEarly, tools } = props;
  const paths = pathsIn(card, files);
  const [chosen, setChosen] = useState<string | undefined>(first ?? openingPathIn(card, files));
  const path = paths.find((name) => name === (props.path ?? chosen)) ?? paths[0] ?? "";
  // The editor loads when it is first shown, and then keeps its undo history.
  const [wasOpen, setWasOpen] = useState(false);
  if (!isCollapsed && !wasOpen) setWasOpen(true);
  const choose = (name: string): void => {
    setChosen(name);
    onOpen?.(name);
  };
  const applyByKey = (event: KeyboardEvent): void => {
    if (onApply === undefined || event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    event.stopPropagation();
    onApply();
  };
  const label = useRegionLabel(workbenchText.files());
  if (awaitsClone(card, paths)) return <NotCloned label={label} />;
  if (path === "" && tools === undefined) return null;
  const isEditable = !card.files.some((file) => file.path === path && !file.isEditable);
  return (
    <section
      className="wb-panel wb-files"
      aria-label={label}
      data-collapsed={isCollapsed}
      onKeyDownCapture={applyByKey}
      onFocusCapture={({ target }) => target.closest(".wb-editor-foot") === null && props.onFocus?.()}
    >
      <header className="wb-panel-head">
        <h3 className="visually-hidden">{workbenchText.files()}</h3>
        <FileChoice paths={paths} shown={isCollapsed ? "" : path} isList={card.stage !== undefined} onChoose={choose} />
        {tools?.(choose)}
        <FileState {...props} path={path} />
        {onApply === undefined ? null : (
          <button
            type="button"
            className="wb-apply"
            aria-keyshortcuts="Control+Enter Meta+Enter"
            onClick={onApply}
            title={[workbenchText.applyKeys(), ...handInFor(card, files)].join("\n")}
          >
            {workbenchText.apply()}
          </button>
        )}
      </header>
      {wasOpen && path !== "" ? (
        <SizeLimit key={path} onEdit={(text) => onEdit(path, text)}>
          {(edit) => (
            <TextEditor
              path={path}
              text={files[path] ?? ""}
              files={files}
              isEditable={isEditable}
              isEarly={isEarly}
              openingLine={card.openingLines?.[path]}
              markedLine={markedLineIn(card, path)}
              isStarter={card.files.some((file) => file.path === path && file.text === files[path])}
              phrases={card.words.phrases}
              onEdit={edit}
            />
          )}
        </SizeLimit>
      ) : null}
    </section>
  );
}

function markedLineIn({ files, level }: BenchCard, path: string): number | undefined {
  return files.find((file) => file.isEditable)?.path === path ? level?.begin?.line : undefined;
}

function awaitsClone({ clonesFiles }: BenchCard, paths: readonly string[]): boolean {
  return clonesFiles === true && paths.length === 0;
}

function NotCloned({ label }: { readonly label: string }): ReactNode {
  return (
    <section className="wb-panel wb-files" aria-label={label}>
      <p className="wb-no-files">{workbenchText.notCloned()}</p>
    </section>
  );
}

/** Says that a file is read-only, or offers its starter text. A stage's file may hold the work of many stages, and keeps it. */
function FileState({ card, files, onEdit, path }: Props & { readonly path: string }): ReactNode {
  const starter = card.files.find((file) => file.path === path);
  if (starter?.isEditable === false) return <span className="wb-help">{workbenchText.readOnly()}</span>;
  if (starter === undefined || starter.text === files[path] || card.stage !== undefined) return null;
  const reset = (): void =>
    confirmThen(workbenchText.undoFileSure({ path }), workbenchText.undoFile(), () => onEdit(path, starter.text));
  return (
    <button type="button" className="button-text" onClick={reset}>
      {workbenchText.undoFile()}
    </button>
  );
}

/** A stage that adds a directory opens there, on the learner's file or else on an empty one that the first edit creates. */
function openingPathIn({ stage, files: given }: BenchCard, files: Props["files"]): string | undefined {
  const path = stage?.openingPath;
  if (path === undefined) return given.find((file) => file.isEditable)?.path;
  const directory = path.slice(0, path.indexOf("/") + 1);
  return path in files ? path : (Object.keys(files).find((name) => name.startsWith(directory)) ?? path);
}

/** A stage lists the learner's own files first, and leaves out Git's data. */
function pathsIn(card: BenchCard, files: Props["files"]): readonly string[] {
  const { stage } = card;
  if (stage === undefined) return Object.keys(files);
  const opening = stage.openingPath && openingPathIn(card, files);
  const paths = Object.keys({ ...files, ...(opening && { [opening]: "" }) }).filter(
    (path) => !`/${path}`.includes("/.git/"),
  );
  const own = paths.filter((path) => isBelow(stage.directories, path)).toSorted();
  return [...own, ...paths.filter((path) => !isBelow(stage.directories, path))];
}

interface ChoiceProps {
  readonly paths: readonly string[];
  readonly shown: string;
  /** A project has too many files for tabs. */
  readonly isList: boolean;
  readonly onChoose: (path: string) => void;
}

function FileChoice({ paths, shown, isList, onChoose }: ChoiceProps): ReactNode {
  const label = workbenchText.files();
  return isList ? (
    <select className="wb-select" aria-label={label} value={shown} onChange={({ target }) => onChoose(target.value)}>
      {paths.map((name) => (
        <option key={name}>{name}</option>
      ))}
    </select>
  ) : (
    <span className="wb-tabs" role="group" aria-label={label}>
      {paths.map((name) => (
        <button
          key={name}
          ref={name === shown ? keepInView : undefined}
          type="button"
          aria-pressed={name === shown}
          onClick={() => onChoose(name)}
        >
          {name}
        </button>
      ))}
    </span>
  );
}

/** Scrolls the row of tabs to this one, also when another button takes some of the row's room. */
function keepInView(tab: HTMLElement | null): (() => void) | undefined {
  const row = tab?.parentElement;
  if (!tab || !row) return undefined;
  const observer = new ResizeObserver(() => {
    const own = tab.getBoundingClientRect();
    const room = row.getBoundingClientRect();
    row.scrollLeft += Math.min(own.left - room.left, Math.max(0, own.right - room.right));
  });
  observer.observe(row);
  return () => observer.disconnect();
}
