import { filesBelow } from "@workbook/labs";
import { type ReactNode, useState } from "react";
import { confirmThen } from "../../../ui/confirm.ts";
import { sizesIn } from "../../../runtime/storage/work/history-thinning.ts";
import { isGitData, isSameSet, versionsIn, withHistory, withKept } from "../../../kinds/project/project-history.ts";
import type { Version, FileSet } from "../../../runtime/storage/work/project-format.ts";
import { projectStore } from "../../../kinds/project/project-store.ts";
import { differingPaths } from "../../../kinds/project/saved-files.ts";
import { projectText } from "../text/project.ts";
import { gap } from "../../../text/join.ts";
import { ChooseFiles } from "../../../workbench/files/choose-files.tsx";
import { loadSources } from "../../../workbench/files/load-sources.ts";
import type { Source } from "../../../workbench/files/sources.ts";
import { Changes, type FilesOffer, offerOf, startOffer } from "./offer.tsx";
import { readProject, writeProject } from "../../../workbench/files/stage-files.ts";
import type { StageWork } from "./stage-work.ts";
import { readUpload } from "./upload.ts";

interface Props {
  readonly work: StageWork;
  readonly first: FilesOffer | undefined;
}

interface Choice {
  readonly offer?: FilesOffer | undefined;
  readonly status?: string;
}

/** The history, and the other files that can take the place of the learner's. Each set is shown as a difference first. */
export function OtherFiles({ work, first }: Props): ReactNode {
  const [{ offer, status }, choose] = useState<Choice>({ offer: first });
  const start = startOffer(work.card);
  const upload = (sources: readonly Source[]): void => void uploadedChoice(work, sources).then(choose);
  const take = ({ set, versions = [] }: FilesOffer): void => {
    work.store(withKept(work.project(), versions));
    work.take(set);
    choose({ status: projectText.taken() });
  };
  return (
    <section>
      <h4>{projectText.history()}</h4>
      <History work={work} offer={offer} onChoose={choose} />
      <p className="wb-help">{projectText.historyHelp()}</p>
      {work.isFromLink ? (
        <button type="button" onClick={() => choose(keepLinked(work))}>
          {projectText.keepLinked()}
        </button>
      ) : null}
      <h4>{projectText.otherFiles()}</h4>
      {start === undefined ? <p className="wb-help">{projectText.noCheckpoint()}</p> : null}
      <div className="project-row">
        {start === undefined ? null : (
          <button type="button" aria-pressed={start.label === offer?.label} onClick={() => choose({ offer: start })}>
            {start.label}
          </button>
        )}
        <ChooseFiles kind="directory" onChoose={upload}>
          {projectText.uploadDirectory()}
        </ChooseFiles>
        <ChooseFiles kind="files" onChoose={upload}>
          {projectText.uploadZip()}
        </ChooseFiles>
      </div>
      {offer === undefined ? null : <h4>{offer.label}</h4>}
      <p role="status">{status}</p>
      {offer === undefined ? null : <Changes work={work} offer={offer} onTake={() => take(offer)} />}
    </section>
  );
}

interface HistoryProps {
  readonly work: StageWork;
  readonly offer: FilesOffer | undefined;
  readonly onChoose: (choice: Choice) => void;
}

function History({ work, offer, onChoose }: HistoryProps): ReactNode {
  const versions = versionsIn(work.project());
  const sizes = [...sizesIn(work.project()).values()].map((size) =>
    projectText.size({ kilobytes: Math.ceil(size / 1024) }),
  );
  const remove = (version: Version): void =>
    confirmThen(projectText.deleteVersionSure({ date: dateOf(version) }), projectText.delete(), () => {
      const others = versionsIn(work.project()).filter((other) => !isSameSet(other, version));
      work.store(withHistory(work.project(), others));
      onChoose({});
    });
  if (versions.length === 0) return <p className="wb-help">{projectText.noHistory()}</p>;
  return (
    <ol className="project-files project-history">
      {versions.toReversed().map((version, index) => (
        <li key={versions.length - index}>
          <button
            type="button"
            aria-pressed={offer?.set.editedAt === version.editedAt && isSameSet(offer.set, version)}
            onClick={() => onChoose({ offer: offerOf(version) })}
          >
            {offerOf(version).label}{" "}
            <small>
              {dateOf(version)} · {sizes.at(-1 - index)}
            </small>
            <small className="project-changed">
              {changesAfter(version, versions[versions.length - index] ?? work.project().current)}
            </small>
          </button>
          <button type="button" className="button-text" onClick={() => remove(version)}>
            {projectText.delete()}
          </button>
        </li>
      ))}
    </ol>
  );
}

function changesAfter(version: Version, next: FileSet): string {
  const paths = differingPaths(version.files, next.files).filter((path) => !isGitData(path));
  return paths.length === 0 ? "" : projectText.changedNext({ paths: listOf(paths) });
}

function dateOf({ editedAt }: Version): string {
  return new Date(editedAt).toLocaleString(document.documentElement.lang, { dateStyle: "medium", timeStyle: "short" });
}

function keepLinked({ card, project }: StageWork): Choice {
  const versions = [...versionsIn(project()), project().current].map((set): Version => ({ ...set, reason: "link" }));
  writeProject(card, withKept(readProject(card), versions));
  return {
    status: projectStore.isUnsaved(card.stage.project) ? projectText.linkedUnsaved() : projectText.linkedKept(),
  };
}

const NAMED_MAX = 5;

function listOf(paths: readonly string[]): string {
  return paths.slice(0, NAMED_MAX).join(", ") + (paths.length > NAMED_MAX ? ", …" : "");
}

async function uploadedChoice({ card: { stage }, project }: StageWork, sources: readonly Source[]): Promise<Choice> {
  const read = await loadSources(sources);
  if (read.kind === "refused") return { status: read.message };
  const upload = readUpload(stage, read.files);
  if (typeof upload === "string") return { status: upload };
  const { set, leftOut } = upload;
  // A download has its versions without their notes.
  const known = versionsIn(project()).map((one) => ({ ...one, files: filesBelow(stage.allDirectories, one.files) }));
  const versions = upload.versions.filter((version) => !known.some((one) => isSameSet(one, version)));
  const notes = [
    ...(set.stage === stage.number ? [] : [projectText.uploadedStage({ theirs: set.stage, number: stage.number })]),
    ...(leftOut.length === 0 ? [] : [projectText.leftOut({ paths: listOf(leftOut) })]),
    ...read.skipped,
  ];
  return { offer: { label: projectText.uploaded(), set, versions }, status: notes.join(gap()) };
}
