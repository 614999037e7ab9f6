// The untrusted Pod `stranger` must not share a kernel with its neighbors.
import type { World } from "@workbook/engine";
import { CURL, casesFromIds, observe, observeEach, rows, SHOW_PODS, succeeded } from "../../../authoring/steps.ts";
import { podIp } from "../../../checks/network/addresses.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { podAt, printedBy } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import type { Step } from "../../../scenario/step.ts";

/** Each neighbor Pod's process name, as `ps` lists it, and its port. */
const PROGRAMS: Readonly<Record<string, readonly [name: string, port: number]>> = {
  ordinary: ["nginx", 80],
  sandboxed: ["httpd", 80],
  elsewhere: ["http-echo", 5678],
};
const NEIGHBORS = Object.keys(PROGRAMS);
const NODE = "worker-1";

const PROBE_NEIGHBORS: readonly Step[] = Object.entries(PROGRAMS).flatMap(([pod, [, port]]): readonly Step[] => [
  ({ world }) => [`ssh worker-2 "${CURL} ${podIp(world, pod)}:${port}"`],
  observe(pod, (result) => !succeeded(result)),
]);

/** Each entry acts as `stranger` would, then observes which neighbors are affected. */
const ATTACKS: Readonly<Record<string, readonly Step[]>> = {
  panic: [{ kind: "crash-host", host: NODE }, "sleep 1", ...PROBE_NEIGHBORS],
  // A process that has escaped from a container is root on the node.
  processes: [`ssh ${NODE} ps -e`, ...observeEach("*", PROGRAMS, ([name], { stdout }) => stdout.includes(` ${name}`))],
  logs: [
    `ssh ${NODE} ls /var/log/containers`,
    ...observeEach("*", casesFromIds(NEIGHBORS), (pod, { stdout }) => stdout.includes(`${pod}_default_`)),
  ],
  memory: ["kubectl exec stranger -- tail /dev/zero", "sleep 5", ...PROBE_NEIGHBORS],
};

const RUNS: readonly Run[] = rows("harmed", ATTACKS, (steps) => [SHOW_PODS, ...steps]);

export const code: LabCode = {
  isSettled: (world) => isRunning(world, "stranger"),
  checks: {
    "own-kernel": atTheEnd(hasOwnKernel),
    "all-run": atTheEnd(({ world }) => {
      const missing = [...NEIGHBORS, "stranger"].find((pod) => !isRunning(world, pod));
      if (missing === undefined) return undefined;
      return { kind: "failed", reason: "all-run", facts: { pod: missing }, object: `pod/${missing}` };
    }),
  },
  runs: RUNS,
};

function isRunning(world: World, pod: string): boolean {
  return podAt(world, pod).status?.containerStatuses?.[0]?.state?.running !== undefined;
}

/** Identifies a Pod's kernel: the node's name if their releases match, otherwise the Pod's name. */
function kernelOf(world: World, pod: string): string {
  const node = podAt(world, pod).spec?.nodeName ?? "";
  return printedBy(world, `kubectl exec ${pod} -- uname -r`) === printedBy(world, `ssh ${node} uname -r`) ? node : pod;
}

function hasOwnKernel({ world }: Evidence): Failure | undefined {
  const kernel = kernelOf(world, "stranger");
  // Every neighbor except `sandboxed` uses its node's kernel.
  const other = NEIGHBORS.find((pod) => pod !== "sandboxed" && podAt(world, pod).spec?.nodeName === kernel);
  if (other === undefined) return undefined;
  return { kind: "failed", reason: "own-kernel", facts: { node: kernel, other }, object: "pod/stranger" };
}
