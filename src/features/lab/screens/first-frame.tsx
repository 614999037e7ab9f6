import "../../../workbench/studio.lazy.css";
import "./first-frame.lazy.css";
import type { ReactNode } from "react";
import { type BenchCard, mainActivityOf } from "../../../runtime/protocol/card.ts";
import { saveLab } from "../../../workbench/session/save-lab.ts";
import type { OpenLab } from "../../../ui/use-open-lab.ts";
import { Files } from "../../../workbench/editor/files.tsx";
import { editedFiles, filesInTask, givenFilesOf, isStageBench } from "../../../workbench/files/lab-files.ts";
import { lazyComponent } from "../../../ui/loading/lazy-component.tsx";
import { type LabPanes, Layout, needsCluster } from "../widgets/layout.tsx";
import { StudioFrame, Title } from "../../../workbench/studio-frame.tsx";
import { NO_BOOKMARK, readBookmark } from "../../../runtime/storage/bookmark.ts";
import { progressStore } from "../../../runtime/storage/progress-store.ts";
import { useSavedWork } from "../../../workbench/session/use-saved-work.ts";
import { EarlyGuide, EarlyOutcome, EarlyCluster, EarlyTerminal, findEarlySubject } from "./early-panes.tsx";
import { LevelList } from "../series/level-list.tsx";

/** The editor of a stage, which is one lab of a longer project and shares that project's files. */
const StageFiles = lazyComponent(async () => (await import("../../project/stage/early-files.tsx")).EarlyFiles);

interface Props {
  readonly card: BenchCard;
  readonly open: OpenLab;
}

/** Shows a lab at once, while its engine and terminal load. It has the layout of `LabScreen`, which replaces it. */
export function FirstFrame({ card, open }: Props): ReactNode {
  return <EarlyFrame card={card} open={open} panes={usePanes({ card, open })} />;
}

/** The bar and the layout around the panes of a lab or a level that is still loading. */
export function EarlyFrame({ card, open, panes }: Props & { readonly panes: LabPanes }): ReactNode {
  return (
    <StudioFrame id={card.id} open={open} isFirst>
      <header className="studio-bar">
        <Title card={card} onBack={open.hide} />
        <LevelList card={card} />
      </header>
      <Layout card={card} {...panes} />
    </StudioFrame>
  );
}

/** Builds the panes that the running lab will have. Its editor works already, and saves each edit. */
function usePanes({ card, open }: Props): LabPanes {
  // A shared link brings someone else's cluster, which is shown instead of the learner's own.
  const isFromLink = open.link !== undefined;
  const saved = useSavedWork(progressStore(), card);
  const files = { ...givenFilesOf(card), ...saved?.files };
  const edit = (path: string, text: string): void =>
    saveLab(progressStore(), card, { files: { ...editedFiles(card, files), [path]: text } });
  const hasCluster = isFromLink || needsCluster(card);
  // A lab of questions may show something else in place of its cluster, such as the file that they are about.
  const insteadOfCluster = findEarlySubject(card);
  const drawsCluster = hasCluster && card.picture !== "none";
  const hasPicture = insteadOfCluster !== null || drawsCluster;
  const onlyAsksQuestions = mainActivityOf(card) === "answers";
  const wasTried = !isFromLink && saved !== undefined && saved.attempts > 0;
  const editor = isStageBench(card) ? (
    <StageFiles card={card} />
  ) : (
    <Files card={card} files={files} onEdit={edit} onApply={undefined} isEarly />
  );
  return {
    hasPicture,
    guide: <EarlyGuide card={card} wasTried={wasTried} bookmark={isFromLink ? NO_BOOKMARK : readBookmark(card)} />,
    files: hasEarlyEditor(card, open) ? editor : null,
    terminal: hasCluster && !onlyAsksQuestions ? <EarlyTerminal card={card} link={open.link} /> : null,
    outcome: (
      <EarlyOutcome card={card}>
        {hasPicture ? (insteadOfCluster ?? <EarlyCluster card={card} link={open.link} />) : null}
      </EarlyOutcome>
    ),
  };
}

function hasEarlyEditor(card: BenchCard, { link }: OpenLab): boolean {
  // An empty editor keeps the place of a repository that the learner will clone.
  if (card.clonesFiles === true) return true;
  // Only the engine knows the files of a cluster that came with a link.
  if (link !== undefined) return false;
  const filesListedInHelp = filesInTask(card);
  return card.files.length > filesListedInHelp.length;
}
