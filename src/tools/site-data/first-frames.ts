import { digest } from "@workbook/engine";
import { demonstrationsOf, isPrediction, type Lab, starterOf } from "@workbook/labs";
import type { LabDrawing } from "../../runtime/protocol/lab-picture.ts";
import type { Precomputed } from "../../runtime/protocol/precomputed.ts";
import type { ViewName } from "../../runtime/protocol/view-request.ts";
import { initialOptionsOf } from "../../pictures/views/initial-options.ts";
import { openingViewAmong, viewsOfCard } from "../../workbench/cluster/lab-views.ts";
import { bootedWorld } from "../../workbench/worker/boot.ts";
import { evaluateNow } from "../../workbench/worker/evaluate.ts";
import { liveDrawing } from "../../pictures/worker/lab-picture/live.ts";
import { hasEtcdMembers } from "../../runtime/simulation/lab-state.ts";
import { viewDataOf } from "../../pictures/worker/views/view-data.ts";
import { openingPictureOf, precomputeLab } from "./precompute-lab.ts";

/** The view that a lab opens with, and that view's data, which holds no prose. */
export interface FirstFrame {
  readonly view: ViewName;
  readonly data: unknown;
  readonly picture?: LabDrawing | undefined;
  readonly precomputed?: Precomputed | undefined;
  /** The digest of the world. The lab's test compares its own with it, instead of setting the lab up a second time. */
  readonly digest: string;
}

export function firstFrameOf(lab: Lab): FirstFrame {
  const card = { views: lab.views, kind: lab.kind, demonstrations: demonstrationsOf(lab.id) };
  const views = viewsOfCard(card, hasEtcdMembers({ topology: lab.cluster }));
  const world = bootedWorld(lab);
  const view = openingViewAmong(views);
  const request = { name: view, options: initialOptionsOf(view, lab.id) };
  const data = viewDataOf({ start: world, now: world, history: () => [world] }, request);
  // A stage begins with the learner's own project.
  const precomputed = lab.stage === undefined ? precomputeLab(lab) : undefined;
  const picture = precomputed === undefined ? liveDrawing(lab, [world]) : openingPictureOf(precomputed);
  const isLevel = lab.level !== undefined;
  const firstPicture = isLevel ? (picture ?? drawStarterRun(lab)) : picture;
  return { view, data, picture: firstPicture, precomputed, digest: digest(world) };
}

/** A level without a live picture opens with the test run of its starter. */
function drawStarterRun(lab: Lab): LabDrawing | undefined {
  const order = lab.checks.filter((check) => !isPrediction(check)).map(({ id }) => id);
  const picture = { order, starterFailure: undefined, seen: [] };
  const { drawing } = evaluateNow(lab.id, { submission: starterOf(lab), picture });
  return drawing?.kind === "failed" ? drawing.drawing : undefined;
}
