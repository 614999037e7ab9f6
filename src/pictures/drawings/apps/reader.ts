import { objectAt, type World } from "@workbook/engine";
import type { AppOptions, PictureOptions } from "@workbook/labs";
import type { Measure } from "../../../runtime/protocol/lab-picture.ts";
import type { PictureRun, Reader } from "../contract.ts";
import { hiddenPart, isTroubled, liveParts, partsOf } from "../reading/app-parts.ts";
import { outputLinesOf, replyTo, worldAfter } from "../reading/commands.ts";
import {
  allPodsOf,
  appNameOf,
  groupOf,
  imageIn,
  isImage,
  isLasting,
  isSettled,
  labelsOf,
  pairsOf,
  readyPodsIn,
  workloadOf,
  WORKLOADS,
} from "../reading/groups.ts";
import { listObjects } from "../reading/lookup.ts";
import type { PartMark } from "../reading/marks.ts";
import { countWhere } from "../reading/measures.ts";
import { statesOf, untilChanged } from "../reading/sampling.ts";
import { complaintOf } from "./complaint.ts";
import { historyOf, uptimeOf } from "./history.ts";
import type { AppMark, AppsContent, CallMark, Culprit } from "./model.ts";

type Options = PictureOptions["apps"];

export const appsReader: Reader<"apps", AppsContent> = {
  read: (run, options) => ({ data: read(run, options) }),
  showsTrouble: (content) => culpritOf(content) !== undefined || content.apps.some(({ parts }) => parts.some(isHidden)),
  measures,
  isAtRest: ({ apps }) => apps.every((app) => isSettled(app)),
  pair: (before, after) => [{ ...before, earlier: [] }, after],
};

function read(run: PictureRun, options: Options): AppsContent {
  const { start, moment } = run;
  const [first] = options.apps;
  const uptime = options.staysUp === true && first !== undefined ? uptimeOf(run, first) : undefined;
  if (moment === "live") {
    const apps = options.apps.filter(({ diagnosis }) => diagnosis !== true);
    const content = untilChanged(run, options.apps, () => contentIn(run.world, start, { ...options, apps }));
    const shown = { ...content, apps: content.apps.map((app) => ({ ...app, parts: liveParts(app.parts) })), uptime };
    return options.diagnosis === true ? withoutDiagnosis(shown) : shown;
  }
  const world = worldAfter(run.world, options.after);
  const earlier = statesOf(run, (state) => options.apps.map((app) => groupOf(state, app).pods)).slice(0, -1);
  const content = { ...contentIn(world, start, options), earlier, uptime };
  if (moment === "passed") return content;
  const apps = content.apps.map((app) => ({ ...app, complaint: app.isGood ? undefined : complaintOf(world, app) }));
  return { ...content, apps, culprit: culpritOf(content) };
}

function contentIn(world: World, start: World, { apps, call, history }: Options): AppsContent {
  const named = apps.map((app) => appOf(world, app));
  const isAnyMissing = named.some(({ role, kind }) => role === "wanted" && kind === undefined);
  return {
    apps: isAnyMissing ? [...named, ...strayIn(world, start, apps)] : named,
    earlier: [],
    call: call && callOf(world, call),
    history: history === undefined ? undefined : historyOf(world, history),
  };
}

function appOf(world: World, app: AppOptions): AppMark {
  const group = groupOf(world, app);
  if (app.absent === true) return { ...group, role: "absent", parts: [] };
  const parts = [...imagePart(world, app), ...labelParts(world, app), ...partsOf(world, app)];
  // Until the app exists, an empty part is no fault of its own.
  const withoutObject = (part: PartMark): PartMark =>
    part.state === "wrong" && part.value === "" ? { ...part, state: "waiting" } : part;
  return { ...group, role: "wanted", parts: group.kind === undefined ? parts.map(withoutObject) : parts };
}

function imagePart(world: World, app: AppOptions): readonly PartMark[] {
  if (app.image === undefined) return [];
  const value = imageIn(workloadOf(world, app)?.spec.template.spec ?? allPodsOf(world, app)[0]?.spec, app.image);
  return [{ kind: "image", value, wanted: app.image, state: isImage(value, app.image) ? "right" : "wrong" }];
}

function labelParts(world: World, app: AppOptions): readonly PartMark[] {
  const labels = labelsOf(allPodsOf(world, app).findLast(isLasting));
  return pairsOf(app.labels).map((wanted) => {
    const value = labels.find((pair) => pair.split("=")[0] === wanted.split("=")[0]) ?? "";
    return { kind: "label", value, wanted, state: value === wanted ? "right" : "wrong" };
  });
}

/** What the answer has created instead of an app that is missing. */
function strayIn(world: World, start: World, apps: readonly AppOptions[]): readonly AppMark[] {
  const isNew = ({ name, namespace }: Required<Pick<AppOptions, "name" | "namespace">>): boolean =>
    [...WORKLOADS, { plural: "pods" }].every((kind) => objectAt(start, { ...kind, namespace, name }) === undefined) &&
    !apps.some((app) => app.name === name && (app.namespace ?? "default") === namespace);
  const stray = listObjects(world, "pods")
    .filter((pod) => isLasting(pod) && pod.metadata.namespace !== "kube-system")
    .map((pod) => ({ name: appNameOf(pod), namespace: pod.metadata.namespace ?? "" }))
    .find((app) => isNew(app));
  const role = apps.some(({ name }) => name === stray?.name) ? "misplaced" : "misnamed";
  return stray === undefined ? [] : [{ ...groupOf(world, { ...stray, absent: true }), role, parts: [] }];
}

function callOf(world: World, { label, command, matches }: NonNullable<Options["call"]>): CallMark {
  return { ...replyTo(world, command, matches), address: outputLinesOf(world, label)[0] ?? "" };
}

function isHidden({ state }: PartMark): boolean {
  return state === "hidden";
}

/** The parts whose mere presence gives no cause away. */
const UNSUSPICIOUS: ReadonlySet<string> = new Set(["image", "page", "file", "database"]);

/** Leaves the symptoms of each app that is in trouble. */
function withoutDiagnosis(content: AppsContent): AppsContent {
  const { call, history } = content;
  const isWell = ({ isGood, parts }: AppMark): boolean => isGood && !parts.some(isTroubled);
  const apps = content.apps.map((app, index) => {
    // The namespace of the app that is called may be why the call fails.
    const isCalled = index === 1;
    if (isCalled && call?.hasPassed === false) return { ...app, namespace: content.apps[0]?.namespace ?? "" };
    if (isWell(app) || app.role !== "wanted") return app;
    const pods = app.pods.map((pod) => ({ ...pod, version: undefined, isUnwanted: false }));
    return { ...app, pods, parts: app.parts.filter(({ kind }) => UNSUSPICIOUS.has(kind)).map(hiddenPart) };
  });
  return {
    ...content,
    apps,
    call: call === undefined || call.hasPassed ? call : { ...call, address: "", text: "" },
    history: content.apps.every(isWell) ? history : history?.map((revision) => ({ ...revision, version: "" })),
  };
}

/** A wrong setting comes before the Pods that it breaks. */
function culpritOf({ apps, call, uptime }: AppsContent): Culprit | undefined {
  const stray = apps.findIndex(({ role }) => role === "misplaced" || role === "misnamed");
  if (stray >= 0) return { kind: "pods", app: stray };
  if (call?.hasPassed === false) return { kind: "call" };
  for (const [app, { parts, isGood }] of apps.entries()) {
    const part = parts.findIndex(({ state }) => state === "wrong");
    if (part >= 0) return { kind: "part", app, part };
    if (!isGood || parts.some(isTroubled)) return { kind: "pods", app };
  }
  return uptime !== undefined && uptime.outages.length > 0 ? { kind: "uptime" } : undefined;
}

function measures({ apps }: AppsContent): readonly Measure[] {
  const wanted = apps.filter(({ role }) => role === "wanted");
  const total = wanted.reduce((sum, { wantedPods }) => sum + wantedPods, 0);
  const right = wanted.map((app) => ({ ...app, pods: app.pods.filter(({ isUnwanted }) => !isUnwanted) }));
  const parts = wanted.flatMap((app) => app.parts).filter(({ state }) => state !== "plain");
  const failing = apps.flatMap(({ pods }) => pods).filter(({ state }) => state === "failing").length;
  return [
    { kind: "pods", count: readyPodsIn(wanted), total },
    { kind: "failing", count: failing, total, value: String(failing) },
    { kind: "images", count: readyPodsIn(right), total },
    countWhere("requirements", parts, ({ state }) => state === "right"),
  ];
}
