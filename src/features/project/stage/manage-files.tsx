import "./project.lazy.css";
import { type FileTexts, isBelow } from "@workbook/labs";
import { type ReactNode, useId, useLayoutEffect, useRef, useState } from "react";
import { confirmThen } from "../../../ui/confirm.ts";
import { withoutGitData } from "../../../kinds/project/project-history.ts";
import { projectText } from "../text/project.ts";
import { DownloadWork } from "../../../workbench/files/download-work.tsx";
import type { CheckedWork } from "../../../workbench/findings/checked-work.ts";
import { withNewFile, withoutFile } from "./file-changes.ts";
import type { FilesOffer } from "./offer.tsx";
import { OtherFiles } from "./other-files.tsx";
import { ownFilesIn } from "../../../workbench/files/stage-files.ts";
import type { StageWork } from "./stage-work.ts";

export interface ManageFilesProps {
  readonly work: StageWork;
  readonly attempt: CheckedWork;
  /** Shows a file in the editor. */
  readonly onOpen: (path: string) => void;
}

/** A button with a dialog, in which the learner adds, renames and deletes files, or swaps them for others. */
export function ManageFiles(props: ManageFilesProps): ReactNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>
        {projectText.manage()}
      </button>
      {isOpen ? <FilesDialog {...props} onClose={() => setOpen(false)} /> : null}
    </>
  );
}

interface DialogProps extends Omit<ManageFilesProps, "onOpen"> {
  /** The files that are compared when the dialog opens. */
  readonly first?: FilesOffer;
  readonly onOpen?: ManageFilesProps["onOpen"];
  readonly onClose: () => void;
}

export function FilesDialog({ work, attempt, first, onOpen, onClose }: DialogProps): ReactNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const titleId = useId();
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const close = (): void => dialog.current?.close();
  const open = (path: string): void => {
    onOpen?.(path);
    close();
  };
  return (
    <dialog ref={dialog} className="project-dialog" aria-labelledby={titleId} onClose={onClose}>
      <header>
        <h3 id={titleId}>{projectText.yourFiles()}</h3>
        <DownloadWork card={work.card} work={attempt.work} />
        <button type="button" onClick={close}>
          {projectText.close()}
        </button>
      </header>
      <OwnFiles work={work} attempt={attempt} onOpen={open} />
      <OtherFiles work={work} first={first} />
    </dialog>
  );
}

function OwnFiles({ work: { card, sync }, attempt: { files }, onOpen }: ManageFilesProps): ReactNode {
  const { stage } = card;
  const [path, setPath] = useState(stage.directories[0] ?? "");
  const [renamed, setRenamed] = useState<string>();
  const [error, setError] = useState("");
  const input = useRef<HTMLInputElement>(null);
  const submit = (): void => {
    const others: FileTexts = renamed === undefined ? files : withoutFile(files, renamed);
    const result = withNewFile(stage, others, [path.trim(), files[renamed ?? ""] ?? ""]);
    if (typeof result === "string") return setError(result);
    sync.replace(result);
    onOpen(path.trim());
  };
  const rename = (name: string): void => {
    setRenamed(name);
    setPath(name);
    input.current?.focus();
  };
  const remove = (name: string): void =>
    confirmThen(projectText.deleteSure({ path: name }), projectText.delete(), () => {
      if (name === renamed) setRenamed(undefined);
      sync.replace(withoutFile(sync.files(), name));
    });
  return (
    <>
      <ul className="project-files">
        {Object.keys(withoutGitData(ownFilesIn(card, files)))
          .toSorted()
          .map((name) => (
            <li key={name} data-path={name}>
              <code>{name}</code>
              {isBelow(stage.directories, name) ? null : <small>{projectText.ungraded()}</small>}
              <button type="button" className="button-text" onClick={() => rename(name)}>
                {projectText.rename()}
              </button>
              <button type="button" className="button-text" onClick={() => remove(name)}>
                {projectText.delete()}
              </button>
            </li>
          ))}
      </ul>
      <form
        className="project-row"
        onSubmit={(event) => {
          event.preventDefault();
          submit();
        }}
      >
        <label>
          {renamed === undefined ? projectText.newFile() : projectText.newName({ path: renamed })}
          <input
            ref={input}
            value={path}
            spellCheck={false}
            autoCapitalize="off"
            onChange={({ target }) => setPath(target.value)}
          />
        </label>
        <button type="submit">{renamed === undefined ? projectText.add() : projectText.rename()}</button>
      </form>
      <p role="alert">{error}</p>
    </>
  );
}
