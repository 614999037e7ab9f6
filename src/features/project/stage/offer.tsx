import { type ReactNode, useEffect, useRef } from "react";
import { isBinary } from "../../../runtime/own-files/binary.ts";
import { isGitData } from "../../../kinds/project/project-history.ts";
import type { Version, FileSet } from "../../../runtime/storage/work/project-format.ts";
import { differingPaths } from "../../../kinds/project/saved-files.ts";
import { projectText } from "../text/project.ts";
import type { StageBench } from "../../../workbench/files/lab-files.ts";
import { Diff } from "../../../workbench/editor/diff.tsx";
import { ownFilesIn, startOf, withOffer } from "../../../workbench/files/stage-files.ts";
import type { StageWork } from "./stage-work.ts";

/** Files that can take the place of the learner's. */
export interface FilesOffer {
  readonly label: string;
  readonly set: FileSet;
  /** They join the history if the files are taken. */
  readonly versions?: readonly Version[];
}

/** Undefined if a teacher keeps the checkpoint private. */
export function startOffer(card: StageBench): FilesOffer | undefined {
  if (card.stage.number === 1) return { label: projectText.starter(), set: startOf(card) };
  return card.stage.checkpoint && { label: projectText.checkpoint(), set: startOf(card) };
}

export function offerOf(version: Version): FilesOffer {
  return { label: projectText[`version.${version.reason}`]({ stage: version.stage }), set: version };
}

interface Props {
  readonly work: StageWork;
  readonly offer: FilesOffer;
  readonly onTake: () => void;
}

/** What taking the offer would change. */
export function Changes({ work: { card, sync, takeFile }, offer, onTake }: Props): ReactNode {
  const head = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    head.current?.scrollIntoView({ block: "center" });
  }, [offer]);
  const own = ownFilesIn(card, sync.files());
  const offered = withOffer(card, own, offer.set);
  const paths = differingPaths(own, offered);
  if (paths.length === 0) return <p ref={head}>{projectText.same()}</p>;
  return (
    <div className="wb-reference">
      <p ref={head} className="project-row">
        <button type="button" className="button-main" onClick={onTake}>
          {projectText.take()}
        </button>
        <span className="wb-help">{projectText.diffHelp()}</span>
      </p>
      {paths.some(isGitData) ? <p>{projectText.gitDiffers()}</p> : null}
      {paths
        .filter((path) => !isGitData(path))
        .map((path) => (
          <figure key={path}>
            <figcaption className="project-row">
              {path}
              {offered[path] === undefined ? (
                <small>{projectText.onlyYours()}</small>
              ) : (
                <button type="button" className="button-text" onClick={() => takeFile(path, offered[path] ?? "")}>
                  {projectText.takeFile()}
                </button>
              )}
            </figcaption>
            <FileDiff before={own[path] ?? ""} after={offered[path] ?? ""} />
          </figure>
        ))}
    </div>
  );
}

function FileDiff({ before, after }: { readonly before: string; readonly after: string }): ReactNode {
  if (isBinary(before) || isBinary(after)) return <p className="wb-help">{projectText.binaryDiffers()}</p>;
  return <Diff before={before} after={after} />;
}
