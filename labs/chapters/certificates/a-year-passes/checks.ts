import { objectsIn, trace, type World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { daysLeft, MINUTE_MILLIS } from "../old-cluster.ts";
import { hasWritten } from "../../../checks/learner-writes.ts";

/** The certificates expire this long after boot. */
const EXPIRY_MILLIS: number = 60 * MINUTE_MILLIS;

/** The time for containers that the learner stopped to be replaced. */
const SETTLED_MILLIS: number = 2 * MINUTE_MILLIS;

const COMPONENTS = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"];

export const code: LabCode = {
  checks: {
    files: atTheEnd(allRenewed),
    held: atTheEnd(noComponentRestarted),
    you: atTheEnd(kubectlAuthenticates),
    shop: atTheEnd(shopUndisturbed),
  },
  diagnoses: [
    {
      reason: "pod-deleted",
      checks: ["held"],
      misconception: "certificates/deleting-restarts",
      fits: (evidence, { reason }) => reason === "held" && deletesPods(evidence),
    },
  ],
};

function allRenewed({ world }: Evidence): Failure | undefined {
  const unrenewed = Object.entries(daysLeft(world)).filter(([, days]) => days < 300);
  const [first] = unrenewed;
  return first === undefined
    ? undefined
    : { kind: "failed", reason: "files", facts: { count: unrenewed.length, name: first[0] } };
}

/** A component that still presents an old certificate loses its Lease at the expiry, and restarts. That may be during the learner's own `sleep`. */
function noComponentRestarted({ world, forkedAt }: Evidence): Failure | undefined {
  const restart = trace(world).find(
    ({ reason, at, facts }) =>
      reason === "ContainerStarted" &&
      (at > forkedAt + SETTLED_MILLIS || (at > EXPIRY_MILLIS && at < EXPIRY_MILLIS + MINUTE_MILLIS)) &&
      String(facts?.["container"]).startsWith("kube-"),
  );
  if (restart === undefined) return allComponentsRun(world);
  return { kind: "failed", reason: "held", facts: { name: String(restart.facts?.["container"]) }, at: restart.at };
}

function allComponentsRun(world: World): Failure | undefined {
  const running = exec(world, "ssh control-plane crictl ps").stdout.split(/\s+/);
  const name = COMPONENTS.find((component) => !running.includes(component));
  return name === undefined ? undefined : { kind: "failed", reason: "held/stopped", facts: { name } };
}

function kubectlAuthenticates({ world }: Evidence): Failure | undefined {
  const { stderr, exitCode } = exec(world, "kubectl get nodes");
  const errorLine = stderr.trim().split("\n").at(-1);
  return exitCode === 0 ? undefined : { kind: "failed", reason: "you", facts: { said: errorLine } };
}

interface ShopPod {
  readonly metadata: { readonly name?: string };
  readonly status?: { readonly containerStatuses?: readonly { readonly restartCount?: number }[] };
}

/** Only two shop Pods may have been created since boot, and neither may have restarted. */
function shopUndisturbed({ world }: Evidence): Failure | undefined {
  const isShopPod = (name = ""): boolean => name.startsWith("shop-");
  const creations = trace(world).filter(
    ({ reason, object }) => reason === "ObjectCreated" && object?.kind === "Pod" && isShopPod(object.name),
  );
  const pods = objectsIn(world, { plural: "pods", namespace: "default" }) as readonly ShopPod[];
  const neverRestarted = pods.filter(
    ({ metadata, status }) =>
      isShopPod(metadata.name) && status?.containerStatuses?.every(({ restartCount }) => restartCount === 0) === true,
  );
  const undisturbed = creations.length === 2 ? neverRestarted.length : 0;
  return undisturbed === 2 ? undefined : { kind: "failed", reason: "shop", facts: { left: undisturbed } };
}

function deletesPods(evidence: Evidence): boolean {
  return hasWritten(evidence, /^delete Pod kube-system\//);
}
