import type { ComponentProps, ReactNode } from "react";
import { drawsRun } from "../../../runtime/protocol/card.ts";
import { givenFilesOf } from "../../../workbench/files/lab-files.ts";
import { saveLab } from "../../../workbench/session/save-lab.ts";
import { progressStore } from "../../../runtime/storage/progress-store.ts";
import { useSavedWork } from "../../../workbench/session/use-saved-work.ts";
import { EarlyCaption, EarlyTerminal } from "./early-panes.tsx";
import { EarlyFrame, type FirstFrame } from "./first-frame.tsx";
import { Conditions } from "../series/conditions.tsx";
import { LevelFile } from "../level/level-file.tsx";
import { pathOfLevel } from "../model/editing/bindings.ts";
import { LevelPicture } from "../level/level-picture.tsx";
import { LevelTask } from "../level/level-task.tsx";

/** A level before its engine has loaded. It has the layout of `LevelScreen`, which replaces it. */
export function LevelFirstFrame({ card, open }: ComponentProps<typeof FirstFrame>): ReactNode {
  const files = { ...givenFilesOf(card), ...useSavedWork(progressStore(), card)?.files };
  // A shared link brings its own version of the file, which only the engine can read, so the editor waits for that.
  const path = open.link === undefined ? pathOfLevel(card) : undefined;
  const guide = <LevelTask card={card} />;
  const file = path && (
    <LevelFile
      card={card}
      path={path}
      text={files[path] ?? ""}
      onEdit={(text) => saveLab(progressStore(), card, { files: { [path]: text } })}
    />
  );
  // The picture may be an animation, which the running level will play from its start. With `hasMoved`, it stands
  // still at its last frame until then, as it does after a learner's move.
  const outcome = (
    <div className="wb-panel lab-outcome level-outcome">
      <Conditions card={card} />
      <div className="level-stage" inert>
        {card.firstPicture && <LevelPicture drawing={card.firstPicture} isRun={drawsRun(card)} hasMoved />}
      </div>
      <EarlyCaption />
    </div>
  );
  const terminal = card.takesCommands ? <EarlyTerminal card={card} link={open.link} /> : null;
  return <EarlyFrame card={card} open={open} panes={{ guide, files: file, terminal, outcome, hasPicture: true }} />;
}
