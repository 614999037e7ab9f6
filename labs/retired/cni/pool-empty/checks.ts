import { objectsIn, trace, view, type World } from "@workbook/engine";
import { observe, SCENARIO, show, SHOW_PODS } from "../../../authoring/steps.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { printedBy, type ObservedPod } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";

const RESERVATIONS_DIR = "/var/lib/cni/networks/containerd-net";

const REPLICAS = 8;

const RUNS: readonly Run[] = [
  {
    steps: [
      SCENARIO,
      SHOW_PODS,
      show("kubectl get events --field-selector type=Warning"),
      observe("step", ({ lines }) =>
        lines.some(({ facts = {} }) => String(facts["message"]).includes("no IP addresses available")) ? "address" : "",
      ),
    ],
  },
];

export const code: LabCode = {
  checks: {
    runs: atTheEnd(({ world }) => {
      const ready = view(world).pods.filter((pod) => pod.isReady).length;
      return ready === REPLICAS ? undefined : failed("runs", { ready });
    }),
    clean: atTheEnd(checkReservations),
    untouched: atTheEnd(checkOriginalPodsRemain),
    single: atTheEnd(checkAddressesUnique),
  },
  runs: RUNS,
  diagnoses: [
    { reason: "runs/scaled", checks: ["runs"], fits: ({ world }) => podsIn(world).length < REPLICAS },
    { reason: "runs/still-reserved", checks: ["runs"], fits: ({ world }) => reservedIn(world).length > 12 },
  ],
};

function failed(reason: string, facts: Failure["facts"] = {}): Failure {
  return { kind: "failed", reason, facts };
}

function podsIn(world: World): readonly ObservedPod[] {
  return objectsIn(world, { plural: "pods", namespace: "default" }) as readonly ObservedPod[];
}

function addressesIn(world: World): readonly string[] {
  return podsIn(world).flatMap(({ status }) => status?.podIP ?? []);
}

function reservedIn(world: World): readonly string[] {
  return printedBy(world, `ssh worker-1 ls ${RESERVATIONS_DIR}`)
    .split(/\s+/)
    .filter((name) => /^\d+\.\d+\.\d+\.\d+$/.test(name));
}

/** The reserved addresses must be exactly those that Pods use. */
function checkReservations({ world }: Evidence): Failure | undefined {
  const reserved = reservedIn(world);
  const used = addressesIn(world);
  // DEL finds a reservation by the sandbox ID in it, so a file without the right ID would leak.
  // Each sandbox accounts for one file, so a copy of another Pod's reservation does not count.
  const files = used.map((ip) => `${RESERVATIONS_DIR}/${ip}`).join(" ");
  const search = `for id in $(crictl pods -q); do grep -l $id ${files} | head -n 1; done`;
  const owned = printedBy(world, `ssh worker-1 '${search}'`);
  const unreserved = used.find((ip) => !owned.split(/\s+/).includes(`${RESERVATIONS_DIR}/${ip}`));
  if (unreserved !== undefined) return failed("clean/too-much", { address: unreserved });
  const stale = reserved.find((ip) => !used.includes(ip));
  return stale === undefined ? undefined : failed("clean", { address: stale });
}

/** The original Pods are those of the first six CNI ADD calls in the trace. */
function checkOriginalPodsRemain({ world }: Evidence): Failure | undefined {
  const added = trace(world).filter(({ reason, facts = {} }) => reason === "CniCalled" && facts["command"] === "ADD");
  const podNames = podsIn(world).map(({ metadata }) => metadata?.name);
  const gone = added.slice(0, 6).find(({ object }) => !podNames.includes(object?.name));
  return gone === undefined ? undefined : failed("untouched", { pod: gone.object?.name ?? "" });
}

function checkAddressesUnique({ world }: Evidence): Failure | undefined {
  const addresses = addressesIn(world);
  const duplicate = addresses.find((ip, index) => addresses.indexOf(ip) !== index);
  return duplicate === undefined ? undefined : failed("single", { address: duplicate });
}
