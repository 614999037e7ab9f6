import { objectAt, type World } from "@workbook/engine";
import { casesFromIds, observeEach, show } from "../../../authoring/steps.ts";
import { atTheEnd, fromTheStart } from "../../../checks/temporal.ts";
import { readerOf } from "../../../checks/objects.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { phrase } from "../../../model/phrase.ts";
import type { Seen } from "../../../scenario/step.ts";
import { requestsEnoughStorage, onApi } from "./on-api.ts";

const VOLUMES = ["small", "middle", "large", "shared"];
const CLAIMS = ["notes", "team", "films", "cache"];

const RUNS: readonly Run[] = [
  {
    steps: [
      show("kubectl get pv"),
      ...Object.entries({ now: "claims.yaml", later: "app.yaml" }).flatMap(([column, file]) => [
        `kubectl apply -f ${file}`,
        "sleep 30",
        show("kubectl get pvc"),
        ...observeEach(`bindings/*/${column}`, casesFromIds(CLAIMS), stateOf),
      ]),
    ],
  },
];

export const code: LabCode = {
  checks: {
    bound: atTheEnd(checkArchiveBound),
    size: fromTheStart(({ before }) => requestsEnoughStorage.judge(readerOf(before))),
  },
  onApi,
  runs: RUNS,
};

interface Claim {
  readonly spec?: { readonly volumeName?: string; readonly storageClassName?: string };
  readonly status?: { readonly phase?: string };
}

function claimIn(world: World, name: string): Claim {
  const ref = { plural: "persistentvolumeclaims", namespace: "default", name };
  return (objectAt(world, ref) as Claim | undefined) ?? {};
}

/** A claim can name a volume without being bound to it. */
function boundVolumeOf({ spec, status }: Claim): string | undefined {
  return status?.phase === "Bound" ? spec?.volumeName : undefined;
}

function checkArchiveBound({ world }: Evidence): Failure | undefined {
  const archive = claimIn(world, "archive");
  if (VOLUMES.includes(boundVolumeOf(archive) ?? "")) return undefined;
  const storageClassName = archive.spec?.storageClassName ?? "";
  return {
    kind: "failed",
    reason: storageClassName === "disks" ? "bound" : "bound/class",
    facts: { class: storageClassName || phrase("no-class") },
    object: "persistentvolumeclaim/archive",
  };
}

function stateOf(claim: string, { world }: Seen): string {
  const volume = boundVolumeOf(claimIn(world, claim));
  if (volume === undefined) return "waits";
  return VOLUMES.includes(volume) ? volume : "new-volume";
}
