// The experiments that verify the Pods chapter's quiz answers and misconceptions.
import { advance, exec, inject, objectsIn, type World } from "@workbook/engine";
import { processesShared as sharingProcesses, volumesEverywhere } from "./as-if.ts";
import type { Experiments, Models } from "../../model/experiment.ts";
import { afterTyping, podAt, printedBy, worldWith } from "../../authoring/small-world.ts";

const SECOND = 1000;

function podManifest(containers: string, spec = ""): string {
  return `apiVersion: v1
kind: Pod
metadata: { name: app, labels: { app: app } }
spec:
${spec}  containers:
${containers}`;
}

const APP = `    - { name: app, image: "nginx:1.27" }\n`;
const SIDECAR = `    - { name: side, image: busybox, command: [sleep, "3600"] }\n`;

function twoContainerWorld(spec = "", app = APP): World {
  return worldWith(podManifest(app + SIDECAR, spec), 20 * SECOND);
}

function runInSidecar(world: World, command: string): string {
  return printedBy(world, `kubectl exec app -c side -- ${command}`);
}

function firstProcessWhenShared(): string {
  const listed = runInSidecar(twoContainerWorld("  shareProcessNamespace: true\n"), "ps");
  if (/\b1 root +\/pause/.test(listed)) return "pause";
  return listed.includes("nginx") ? "app" : "own";
}

function unmountedVolumeVisibility(): string {
  const app = `    - { name: app, image: "nginx:1.27", volumeMounts: [{ name: data, mountPath: /data }] }\n`;
  const world = exec(
    twoContainerWorld("  volumes: [{ name: data, emptyDir: {} }]\n", app),
    "kubectl exec app -c app -- touch /data/note",
  ).world;
  return runInSidecar(world, "sh -c 'test -e /data/note || echo missing'") === "missing" ? "no" : "yes";
}

function startWithoutVolume(): string {
  const world = worldWith(podManifest(APP), 20 * SECOND);
  return podAt(world, "app").status?.containerStatuses?.[0]?.ready === true ? "runs" : "waits";
}

function podNameVisibility(): string {
  const other = podManifest(SIDECAR).replace("name: app, labels", "name: other, labels");
  const world = worldWith(`${podManifest(APP)}---\n${other}`, 20 * SECOND);
  const isInOwnHosts = printedBy(world, "kubectl exec app -- cat /etc/hosts").includes("app");
  const isInOtherHosts = printedBy(world, "kubectl exec other -- cat /etc/hosts").includes("\tapp");
  if (isInOtherHosts) return "all";
  return isInOwnHosts ? "itself" : "nobody";
}

const SHOP = `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  replicas: 1
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      containers:
        - { name: web, image: "nginx:1.27" }
        - { name: side, image: busybox, command: [sleep, "3600"] }
`;

function deleteBarePod(): string {
  const world = afterTyping(worldWith(podManifest(APP), 20 * SECOND), "kubectl delete pod app", 60 * SECOND);
  return podAt(world, "app").metadata === undefined ? "nobody" : "somebody";
}

/** Crashes the node of a Deployment's Pod, and returns what runs on the other node 400 seconds later. */
function podAfterNodeFailure(): string {
  const healthy = worldWith(SHOP, 30 * SECOND, 2);
  const first = objectsIn(healthy, { plural: "pods", namespace: "default" })[0] as
    | { readonly metadata: { readonly uid?: string }; readonly spec?: { readonly nodeName?: string } }
    | undefined;
  const dead = advance(inject(healthy, { kind: "crash-host", host: first?.spec?.nodeName ?? "" }), {
    for: 400 * SECOND,
  });
  const pods = objectsIn(dead, { plural: "pods", namespace: "default" }) as readonly {
    readonly metadata: { readonly uid?: string };
    readonly spec?: { readonly nodeName?: string };
  }[];
  const replacement = pods.find(({ spec }) => spec?.nodeName !== first?.spec?.nodeName);
  if (replacement === undefined) return "nothing";
  return replacement.metadata.uid === first?.metadata.uid ? "moved" : "new-pod";
}

function exitZeroWithPolicyNever(): string {
  const spec = "  restartPolicy: Never\n";
  const world = worldWith(
    podManifest(`    - { name: app, image: busybox, command: [sh, -c, "sleep 2; exit 0"] }\n`, spec),
    60 * SECOND,
  );
  return (podAt(world, "app").status?.phase ?? "").toLowerCase();
}

export const experiments: Experiments = {
  "pods-processes-shared": firstProcessWhenShared,
  "pods-volume": unmountedVolumeVisibility,
  "pods-without-volume": startWithoutVolume,
  "pods-own-hosts-file": podNameVisibility,
  "pods-bare-deleted": deleteBarePod,
  "pods-dead-node": podAfterNodeFailure,
  "pods-exit-zero-never": exitZeroWithPolicyNever,
};

export const models: Models = {
  "pods/pid-is-shared": { asIf: sharingProcesses },
  "pods/volumes-are-everywhere": { asIf: volumesEverywhere },
};
