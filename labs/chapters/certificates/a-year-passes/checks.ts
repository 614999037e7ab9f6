import { objectsIn, trace, type World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { atTheEnd } from "../../../checks/moment.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { daysLeft, MINUTE_MILLIS } from "../old-cluster.ts";
import { hasWritten } from "../../../checks/learner-writes.ts";

/** When the certificates run out, after the boot. */
const END_MILLIS: number = 60 * MINUTE_MILLIS;

/** Containers that were told to stop are gone, and new ones run. */
const SETTLED_MILLIS: number = 2 * MINUTE_MILLIS;

const COMPONENTS = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"];

export const code: LabCode = {
  checks: {
    files: atTheEnd(renewed),
    held: atTheEnd(nobodyFell),
    you: atTheEnd(letsYouIn),
    shop: atTheEnd(isUntouched),
  },
  diagnoses: [
    { reason: "pod-deleted", checks: ["held"], misconception: "certificates/deleting-restarts", fits: deletesPods },
  ],
};

function renewed({ world }: Evidence): Failure | undefined {
  const old = Object.entries(daysLeft(world)).filter(([, days]) => days < 300);
  const [first] = old;
  return first === undefined
    ? undefined
    : { kind: "failed", reason: "files", facts: { count: old.length, name: first[0] } };
}

/** A component that still presents an old certificate loses its Lease at the expiry, and restarts. That may be during the learner's own `sleep`. */
function nobodyFell({ world, forkedAt }: Evidence): Failure | undefined {
  const fallen = trace(world).find(
    ({ reason, at, facts }) =>
      reason === "ContainerStarted" &&
      (at > forkedAt + SETTLED_MILLIS || (at > END_MILLIS && at < END_MILLIS + MINUTE_MILLIS)) &&
      String(facts?.["container"]).startsWith("kube-"),
  );
  if (fallen === undefined) return notRunning(world);
  return { kind: "failed", reason: "held", facts: { name: String(fallen.facts?.["container"]) }, at: fallen.at };
}

function notRunning(world: World): Failure | undefined {
  const running = exec(world, "ssh control-plane crictl ps").stdout.split(/\s+/);
  const name = COMPONENTS.find((one) => !running.includes(one));
  return name === undefined ? undefined : { kind: "failed", reason: "held/stopped", facts: { name } };
}

function letsYouIn({ world }: Evidence): Failure | undefined {
  const { stderr, exitCode } = exec(world, "kubectl get nodes");
  const said = stderr.trim().split("\n").at(-1) ?? "";
  return exitCode === 0 ? undefined : { kind: "failed", reason: "you", facts: { said } };
}

interface ShopPod {
  readonly metadata: { readonly name?: string };
  readonly status?: { readonly containerStatuses?: readonly { readonly restartCount?: number }[] };
}

/** Since the boot two Pods were made for the shop, and neither has been started again. */
function isUntouched({ world }: Evidence): Failure | undefined {
  const isOfShop = (name = ""): boolean => name.startsWith("shop-");
  const made = trace(world).filter(
    ({ reason, object }) => reason === "ObjectCreated" && object?.kind === "Pod" && isOfShop(object.name),
  );
  const pods = objectsIn(world, { plural: "pods", namespace: "default" }) as readonly ShopPod[];
  const calm = pods.filter(
    ({ metadata, status }) =>
      isOfShop(metadata.name) && status?.containerStatuses?.every(({ restartCount }) => restartCount === 0) === true,
  );
  const left = made.length === 2 ? calm.length : 0;
  return left === 2 ? undefined : { kind: "failed", reason: "shop", facts: { left } };
}

function deletesPods(evidence: Evidence): boolean {
  return hasWritten(evidence, /^delete Pod kube-system\//);
}
