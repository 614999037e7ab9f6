import { digest } from "@workbook/engine";
import { demonstrationsOf, type Lab, stageStarter } from "@workbook/labs";
import type { LabDrawing } from "../../session/lab-picture.ts";
import type { ViewName } from "../../session/view-request.ts";
import { initialOptionsOf } from "../../views/initial-options.ts";
import { openingViewAmong, viewsOfCard } from "../../workbench/lab-views.ts";
import { liveDrawing } from "../../worker/lab-picture/live.ts";
import { hasEtcdMembers } from "../../worker/running/lab-state.ts";
import { viewDataOf } from "../../worker/views/view-data.ts";

/** The view that a lab opens with, and that view's data, which holds no prose. */
export interface FirstFrame {
  readonly view: ViewName;
  readonly data: unknown;
  readonly picture?: LabDrawing | undefined;
  /** The digest of the world. The lab's test compares its own with it, instead of setting the lab up a second time. */
  readonly digest: string;
}

export function firstFrameOf(lab: Lab): FirstFrame {
  const card = { views: lab.views, kind: lab.kind, demonstrations: demonstrationsOf(lab.id) };
  const view = openingViewAmong(viewsOfCard(card, hasEtcdMembers({ topology: lab.cluster })));
  const { world } = stageStarter(lab);
  const options = initialOptionsOf(view, lab.id);
  const data = viewDataOf({ start: world, now: world, history: () => [world] }, { name: view, options });
  return { view, data, picture: liveDrawing(lab, [world]), digest: digest(world) };
}
