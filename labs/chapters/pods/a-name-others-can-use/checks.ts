import { objectAt, type World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { observe, show } from "../../../authoring/steps.ts";
import { podIp, serviceAddresses } from "../../../checks/network/addresses.ts";
import { atTheEnd, behavior } from "../../../checks/temporal.ts";
import type { Evidence, Failure, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { podAt } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import { phrase } from "../../../model/phrase.ts";
import { onApi } from "./on-api.ts";

const DELETE_AT_MILLIS = 20_000;
const RECREATE_AT_MILLIS = 30_000;

const RUNS: readonly Run[] = [
  {
    steps: [
      "kubectl run other --image=busybox -- sleep 3600",
      "sleep 10",
      "kubectl exec other -- nslookup web-0.default.svc.cluster.local",
      "kubectl exec web-0 -- cat /etc/hosts",
      observe("resolves", ({ results, stdout }) =>
        stdout.includes("web-0") && results[1]?.exitCode !== 0 ? "itself" : "all-pods",
      ),
    ],
  },
  {
    steps: [
      "kubectl expose pod web-0 --name=plain --port=8080",
      show("kubectl get pod/web-0 service/plain -o wide"),
      observe("service-gives", ({ world }) =>
        serviceAddresses(world, "plain").clusterIp === podIp(world, "web-0") ? "pod-ip" : "virtual",
      ),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) => podAt(world, "web-0").status?.containerStatuses?.[0]?.ready === true,
  faults: () => [
    { atMillis: DELETE_AT_MILLIS, told: "deleted", steps: [{ background: "kubectl delete pod web-0" }] },
    { atMillis: RECREATE_AT_MILLIS, told: "again", steps: [{ background: "kubectl apply -f web.yaml" }] },
  ],
  checks: {
    "has-a-record": behavior(checkDnsRecord),
    "record-follows": atTheEnd(({ world, before }) => {
      const record = resolvePodName(world);
      const ip = podAt(world, "web-0").status?.podIP;
      const isNew = podAt(world, "web-0").metadata?.uid !== podAt(before, "web-0").metadata?.uid;
      if (isNew && ip !== undefined && record === ip) return undefined;
      return failed("record-follows", { record: record ?? phrase("no-record"), ip: ip ?? phrase("no-such-pod") });
    }),
  },
  onApi,
  runs: RUNS,
  diagnoses: [
    {
      reason: "virtual-address",
      checks: ["has-a-record"],
      misconception: "pods/service-name-is-the-pod",
      fits: ({ world }, { reason }) =>
        reason === "has-a-record" && (serviceIn(world)?.spec?.clusterIP ?? "None") !== "None",
    },
    {
      reason: "no-subdomain",
      checks: ["has-a-record"],
      fits: ({ before }, { reason }) => reason === "has-a-record" && serviceIn(before) !== undefined,
    },
  ],
};

function failed(reason: string, facts: Failure["facts"]): Failure {
  return { kind: "failed", reason, facts, object: "pod/web-0" };
}

interface Service {
  readonly metadata: { readonly name?: string };
  readonly spec?: { readonly clusterIP?: string };
}

/**
 * Resolves web-0.web through the cluster's DNS. Returns undefined if the name is unknown, or if web-0 cannot run the
 * query.
 */
function resolvePodName(world: World): string | undefined {
  const { stdout } = exec(world, "kubectl exec web-0 -- nslookup web-0.web.default.svc.cluster.local");
  return /^Name:.*\nAddress: (\S+)$/m.exec(stdout)?.[1];
}

function serviceIn(world: World): Service | undefined {
  return objectAt(world, { plural: "services", namespace: "default", name: "web" }) as Service | undefined;
}

function checkDnsRecord({ world, forkedAt }: Evidence): Judgement {
  if (world.simulation.now - forkedAt < DELETE_AT_MILLIS) return { kind: "undecided" };
  const record = resolvePodName(world);
  const ip = podAt(world, "web-0").status?.podIP ?? phrase("no-such-pod");
  if (record !== ip) return failed("has-a-record", { record: record ?? phrase("no-record"), ip });
  // CoreDNS also names the Pods of an ordinary Service, but the DNS specification does not promise that.
  const address = serviceIn(world)?.spec?.clusterIP ?? "";
  return address === "None" ? { kind: "passed" } : { ...failed("not-headless", { address }), object: "service/web" };
}
