import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from "react";
import type { Application } from "../../kinds/drill/drill-store.ts";
import { drillText } from "./text/drill.ts";
import { gap } from "../../text/join.ts";
import { SizeLimit } from "../../workbench/editor/size-limit.tsx";
import { ChooseFiles } from "../../workbench/files/choose-files.tsx";
import { loadSources } from "../../workbench/files/load-sources.ts";
import { type Source, sourcesIn } from "../../workbench/files/sources.ts";
import { chartsIn, PASTED, scopesOf, valuesFilesOf, withFiles } from "./application.ts";
import { Keeping } from "./keeping.tsx";
import type { OpenDrill } from "./use-kept-drill.ts";

interface Props {
  readonly application: Application;
  /** Resolves to false if the reader keeps the present application. */
  readonly onOpen: (application: Application) => Promise<boolean>;
}

/** The ways to bring files in. The whole window takes what is dropped or pasted. */
export function SourceBar({ application, onOpen, kept }: Props & { readonly kept: OpenDrill }): ReactNode {
  const [notice, setNotice] = useState<{ readonly text: string; readonly isRefusal?: true }>();
  const { draft, isEditing: isPasting = false } = kept.work;
  const setPasting = (isEditing: boolean): void => kept.change({ isEditing });
  const onDraft = (text: string | undefined): void => kept.change({ draft: text });
  const pasteButton = useRef<HTMLButtonElement>(null);
  const read = async (sources: readonly Source[]): Promise<void> => {
    setNotice({ text: drillText.reading() });
    const result = await loadSources(sources, "drill");
    if (result.kind === "refused") return setNotice({ text: result.message, isRefusal: true });
    setNotice(undefined);
    setPasting(false);
    const isOpened = await onOpen(withFiles(application, result.files, result.skipped, result.unread));
    if (isOpened && PASTED in result.files) onDraft(undefined);
  };
  const receive = (sources: readonly Source[]): void => void read(sources);
  const isOver = useWindowTransfers(receive);
  const closeEditor = (text?: string): void => {
    setPasting(false);
    pasteButton.current?.focus();
    if (text !== undefined) receive([new File([text], PASTED)]);
  };
  return (
    <section className="drill-source" aria-label={drillText.files()} data-over={isOver}>
      <p>
        {(isOver ? drillText.dropNow() : drillText.drop()) + gap()}
        <b>{drillText.private()}</b>
      </p>
      <div className="drill-buttons">
        <ChooseFiles kind="directory" onChoose={receive}>
          {drillText.chooseDirectory()}
        </ChooseFiles>
        <ChooseFiles kind="files" onChoose={receive}>
          {drillText.chooseFiles()}
        </ChooseFiles>
        <button ref={pasteButton} type="button" aria-expanded={isPasting} onClick={() => setPasting(!isPasting)}>
          {drillText.paste()}
        </button>
      </div>
      {notice === undefined ? null : (
        <p className={notice.isRefusal ? "drill-wide warning" : "drill-wide"} role="alert">
          {notice.text}
        </p>
      )}
      {isPasting ? <Editor files={application.files} draft={draft} onEdit={onDraft} onClose={closeEditor} /> : null}
      <Choices application={application} onOpen={onOpen} onAdd={receive} />
      <Keeping {...kept} />
    </section>
  );
}

/** Returns whether files are being dragged over the window. */
function useWindowTransfers(onReceive: (sources: readonly Source[]) => void): boolean {
  const [isOver, setOver] = useState(false);
  const receive = useEffectEvent((event: Event, transfer: DataTransfer | null): void => {
    setOver(false);
    if (transfer === null) return;
    const isInField = event.target instanceof Element && event.target.matches("input:not([type=file]), textarea");
    const text = isInField ? "" : transfer.getData("text/plain");
    const files = sourcesIn(transfer);
    // Any other text, such as a link that was dragged by accident, must not replace the reader's files.
    const sources = files.length === 0 && /^\s*"?kind"?:/m.test(text) ? [new File([text], PASTED)] : files;
    if (sources.length === 0) return;
    event.preventDefault();
    onReceive(sources);
  });
  useEffect(() => {
    const listeners = new AbortController();
    const hover = (event: DragEvent): void => {
      if (event.dataTransfer?.types.includes("Files") !== true) return;
      event.preventDefault();
      setOver(true);
    };
    window.addEventListener("dragover", hover, listeners);
    window.addEventListener("dragleave", () => setOver(false), listeners);
    window.addEventListener("drop", (event) => receive(event, event.dataTransfer), listeners);
    window.addEventListener("paste", (event) => receive(event, event.clipboardData), listeners);
    return () => listeners.abort();
  }, []);
  return isOver;
}

const SHOWN_LENGTH_MAX = 100_000;

interface EditorProps extends Pick<Application, "files"> {
  readonly draft: string | undefined;
  readonly onEdit: (text: string) => void;
  readonly onClose: (text?: string) => void;
}

/** It opens with the current manifest selected, so that the reader can change it or paste over it. */
function Editor({ files, draft, onEdit, onClose }: EditorProps): ReactNode {
  const [[path, only] = ["", ""], ...others] = Object.entries(files);
  const isShown = others.length === 0 && /\.ya?ml$/i.test(path) && only.length <= SHOWN_LENGTH_MAX;
  const text = draft ?? (isShown ? only : "");
  const area = useRef<HTMLTextAreaElement>(null);
  useEffect(() => {
    area.current?.focus();
    area.current?.select();
    area.current?.scrollTo(0, 0);
  }, []);
  return (
    <div className="drill-wide">
      <SizeLimit onEdit={onEdit}>
        {(edit) => (
          <textarea
            ref={area}
            aria-label={drillText.yaml()}
            rows={12}
            wrap="off"
            spellCheck={false}
            autoCapitalize="off"
            autoComplete="off"
            value={text}
            onChange={({ target }) => edit(target.value)}
          />
        )}
      </SizeLimit>
      <div className="drill-buttons">
        <button type="button" className="button-main" onClick={() => onClose(text)}>
          {drillText.run()}
        </button>
        <button type="button" onClick={() => onClose()}>
          {drillText.close()}
        </button>
      </div>
    </div>
  );
}

function Choices({
  application,
  onOpen,
  onAdd,
}: Props & { readonly onAdd: (sources: readonly Source[]) => void }): ReactNode {
  const { values, scope = "" } = application;
  const scopes = scopesOf(application);
  const hasChart = chartsIn(application.files).some((chart) => scope === "" || scope === chart);
  const toggle = (path: string): void =>
    void onOpen({
      ...application,
      values: values.includes(path) ? values.filter((other) => other !== path) : [...values, path],
    });
  return (
    <>
      {scopes.length < 2 ? null : (
        <label className="drill-wide drill-scope">
          {drillText.scope()}
          <select
            value={scope}
            onChange={({ target }) =>
              void onOpen({ ...application, values: [], release: undefined, scope: target.value || undefined })
            }
          >
            <option value="">{drillText.everything()}</option>
            {scopes.map((path) => (
              <option key={path}>{path}</option>
            ))}
          </select>
        </label>
      )}
      {hasChart ? (
        <fieldset className="drill-wide drill-values">
          <legend>{drillText.values()}</legend>
          {valuesFilesOf(application).map((path) => (
            <label key={path}>
              <input type="checkbox" checked={values.includes(path)} onChange={() => toggle(path)} />{" "}
              <code>{path}</code>
            </label>
          ))}
          <ChooseFiles kind="files" onChoose={onAdd}>
            {drillText.addValues()}
          </ChooseFiles>
        </fieldset>
      ) : null}
      {hasChart ? <Release application={application} onOpen={onOpen} /> : null}
    </>
  );
}

/** The name takes effect when the reader leaves the field, because it starts the drills again. */
function Release({ application, onOpen }: Props): ReactNode {
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (input.current !== null) input.current.value = application.release ?? "";
  }, [application.release]);
  const commit = (field: HTMLInputElement): void => {
    const release = field.value.trim() || undefined;
    if (release === application.release) return;
    // The field shows the name in use, also while a question takes the focus from it.
    field.value = application.release ?? "";
    void onOpen({ ...application, release });
  };
  return (
    <label className="drill-wide drill-scope">
      {drillText.release()}
      <input
        ref={input}
        type="text"
        placeholder="release-name"
        spellCheck={false}
        autoCapitalize="off"
        onBlur={({ currentTarget }) => commit(currentTarget)}
        onKeyDown={({ key, currentTarget }) => key === "Enter" && commit(currentTarget)}
      />
    </label>
  );
}
