import type { Packets } from "../../src/pictures/drawings/network/packets/model.ts";
import type { Film } from "../../src/pictures/drawings/reading/film.ts";
import type { TrialsContent } from "../../src/pictures/drawings/security/trials/model.ts";
import type { RequestsContent } from "../../src/pictures/drawings/traffic/requests/model.ts";
import type { AppsContent } from "../../src/pictures/drawings/workloads/apps/model.ts";
import type { LabDrawing } from "../../src/runtime/protocol/lab-picture.ts";

interface Subject {
  readonly names: readonly string[];
  readonly isGood: boolean;
  readonly isMarked: boolean | undefined;
}

/** The drawings that have several subjects side by side. The others follow one chain of causes. */
const SUBJECTS: Readonly<Record<string, (data: never) => readonly Subject[]>> = {
  apps: ({ apps, culprit }: AppsContent) =>
    apps
      .map(({ name, role, isGood, parts }, index) => ({
        role,
        names: [name],
        isGood: isGood && parts.every(({ state }) => state !== "wrong"),
        isMarked: culprit !== undefined && "app" in culprit && culprit.app === index,
      }))
      // An app with the wrong name is marked in place of the missing one.
      .filter(({ role }) => role !== "misnamed"),
  packets: ({ states }: Film<Packets>) =>
    states.at(-1)!.lanes.map(({ from, to, label, isGood, isSubject }) => ({
      names: [from.name, to.name, ...label.split(" ")],
      isGood,
      isMarked: isSubject,
    })),
  requests: ({ lanes }: RequestsContent) =>
    lanes.map(({ from = "", services, label, isGood, isSubject }) => ({
      names: [from, ...services, label],
      isGood,
      isMarked: isSubject,
    })),
  trials: ({ trials, culprit }: TrialsContent) =>
    trials.map(({ from, to, label, isGood }, index) => ({
      names: [from.name, to.name, label],
      isGood,
      isMarked: index === culprit,
    })),
};

export function listFaults({ options, snapshot }: LabDrawing): readonly Subject[] {
  return SUBJECTS[options.view]?.(snapshot.pictures[0] as never).filter(({ isGood }) => !isGood) ?? [];
}
