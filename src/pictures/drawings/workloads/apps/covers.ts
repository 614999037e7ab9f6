// Leaves the symptoms of each app that is in trouble, and the details that the learner has seen.
import type { PictureRun } from "../../contract.ts";
import { coverPart, isPageWithoutLook, isTroubled, partClues } from "../../reading/app-parts.ts";
import { printed, namespaceFlag } from "../../reading/clues.ts";
import type { PartMark, PodMark } from "../../reading/marks.ts";
import { type Clue, coverOf, type Sight } from "../../reading/sight.ts";
import { isStated } from "../../reading/stated.ts";
import type { AppMark, AppsContent, CallMark, Revision } from "./model.ts";

/** The parts whose mere presence gives no cause away. */
const UNSUSPICIOUS: ReadonlySet<string> = new Set(["image", "page", "file", "database"]);
const ACCOUNTS: Clue = { command: /\b(?:get|describe)\b.*\b(?:sa|serviceaccounts?)\b/ };

export function coverApps(run: PictureRun, content: AppsContent): AppsContent {
  const { hasSeen } = run;
  const { call, history } = content;
  const [first, called] = content.apps;
  if (first === undefined) return content;
  const apps = content.apps.map((app) => {
    if (app !== called || call?.hasPassed !== false)
      return coverApp(run, history === undefined ? app : withoutWantedImage(app));
    // The namespace of the app that is called may be why the call fails.
    const isFound = hasSeen([
      printed(app.name, app.namespace),
      { command: new RegExp(app.namespace), shows: [app.name] },
    ]);
    return isFound ? app : { ...app, namespace: first.namespace };
  });
  return {
    ...content,
    apps,
    earlier: apps.some(({ parts }) => parts.some(({ cover }) => cover !== undefined)) ? [] : content.earlier,
    call: call && coverCall(hasSeen, call),
    history: content.apps.every(isWell) ? history : history?.map((revision) => coverRevision(hasSeen, revision, first)),
  };
}

/** Which revision to return to is for the learner to work out. */
function withoutWantedImage(app: AppMark): AppMark {
  return { ...app, parts: app.parts.map((part) => (part.kind === "image" ? { ...part, wanted: undefined } : part)) };
}

function isWell({ isGood, parts }: AppMark): boolean {
  return isGood && !parts.some(isTroubled);
}

function coverApp({ hasSeen, world }: PictureRun, app: AppMark): AppMark {
  if (isWell(app) || app.role !== "wanted") return app;
  const pods = app.pods.map((pod) =>
    pod.image === undefined || hasSeen([printed(pod.image, ...tagsOf(pod))])
      ? pod
      : { ...pod, version: undefined, isUnwanted: false },
  );
  const showsImage = pods.length > 0 && pods.every(({ version }) => version !== undefined);
  // There is nothing to find in a file that the learner has yet to write, or in an image that the Pods show.
  const isKnown = ({ kind, value }: PartMark): boolean =>
    (kind === "file" && value === "") ||
    (kind === "image" && showsImage) ||
    (kind === "account" && hasSeen([ACCOUNTS]));
  const parts = app.parts
    .filter(
      (part) =>
        isKnown(part) || (UNSUSPICIOUS.has(part.kind) && !isPageWithoutLook(part)) || hasSeen(partClues(part, app)),
    )
    .map((part) => {
      const covered = isKnown(part) ? part : coverPart(hasSeen, part, app);
      return part.kind === "image" && isStated(world, app, [part.value]) ? showImage(hasSeen, part, covered) : covered;
    });
  return { ...app, pods, parts };
}

/** An image of the learner's file is drawn at once. That it is wrong takes a look, and which one is right another. */
function showImage(hasSeen: Sight, part: PartMark, { cover }: PartMark): PartMark {
  if (cover !== undefined) return { ...part, state: "plain", wanted: undefined };
  return part.wanted === undefined || hasSeen([printed(part.wanted)]) ? part : { ...part, wanted: undefined };
}

/** The tag `latest` may be implied, and is then not printed. */
function tagsOf({ version = "latest" }: PodMark): readonly string[] {
  return version === "latest" ? [] : [version];
}

function coverCall(hasSeen: Sight, call: CallMark): CallMark {
  if (call.hasPassed || call.address === "") return call;
  const cover = coverOf(hasSeen, call.look, [printed(call.address)]);
  return cover === undefined ? call : { ...call, address: "", text: "", cover };
}

function coverRevision(hasSeen: Sight, revision: Revision, { name, namespace }: AppMark): Revision {
  if (revision.renumberedTo !== undefined) return revision;
  const command = `kubectl rollout history deployment/${name} --revision=${revision.number}${namespaceFlag(namespace)}`;
  const cover = coverOf(hasSeen, command, [printed(name, revision.version), printed(/image/i, revision.version)]);
  return cover === undefined ? revision : { ...revision, version: "", cover };
}
