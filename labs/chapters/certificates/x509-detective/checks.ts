import { machineChanges, type World } from "@workbook/engine";
import { exec, fork } from "../../../checks/fork.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { daysLeft } from "../old-cluster.ts";
import { outputOf } from "../../../checks/goals.ts";

/** The certificates that the lab breaks, by kubeadm's names. */
const BROKEN: readonly string[] = ["apiserver", "apiserver-kubelet-client", "scheduler.conf"];

export const code: LabCode = {
  checks: {
    api: atTheEnd(({ world }) => checkCommand(world, "api", "kubectl get nodes") ?? checkSubjectAltNames(world)),
    logs: atTheEnd(
      ({ world }) =>
        checkCommand(world, "logs", "kubectl --insecure-skip-tls-verify logs -n kube-system etcd-control-plane") ??
        checkKubeletClientIdentity(world),
    ),
    scheduling: atTheEnd(checkScheduling),
    others: atTheEnd(checkOnlyBrokenRenewed),
  },
  diagnoses: [
    {
      reason: "same-names",
      checks: ["api"],
      misconception: "certificates/renewing-repairs",
      fits: renewedServerWithoutAddress,
    },
    {
      reason: "not-read",
      checks: ["scheduling"],
      misconception: "certificates/files-are-enough",
      fits: (evidence, { reason }) => reason === "scheduling" && renewedSchedulerCertificate(evidence),
    },
  ],
};

function checkCommand(world: World, reason: string, line: string): Failure | undefined {
  const { stderr, exitCode } = exec(world, line);
  const errorLine = stderr.trim().split("\n").at(-1);
  return exitCode === 0 ? undefined : { kind: "failed", reason, facts: { said: errorLine } };
}

const INSECURE_KUBECTL = "kubectl --insecure-skip-tls-verify";

const UNSCHEDULED: Failure = { kind: "failed", reason: "scheduling", facts: {} };

function checkScheduling({ world }: Evidence): Failure | undefined {
  const { outputs } = fork(world, [
    `${INSECURE_KUBECTL} run trial --image=busybox:1.36 -- sleep 100`,
    "sleep 5",
    `${INSECURE_KUBECTL} get pod trial -o jsonpath='{.spec.nodeName}'`,
  ]);
  if (outputs[0]?.exitCode !== 0) return checkCommand(world, "api", `${INSECURE_KUBECTL} get nodes`) ?? UNSCHEDULED;
  return outputs.at(-1)?.stdout === "" ? UNSCHEDULED : checkSchedulerIdentity(world);
}

function checkOnlyBrokenRenewed({ world }: Evidence): Failure | undefined {
  const renewed = Object.entries(daysLeft(world)).flatMap(([name, days]) => (days > 300 && days < 365 ? [name] : []));
  const others = renewed.filter((name) => !BROKEN.includes(name));
  const [name] = others;
  return name === undefined ? undefined : { kind: "failed", reason: "others", facts: { count: others.length, name } };
}

function renewedServerWithoutAddress(evidence: Evidence): boolean {
  return hasChanged(evidence, "pki/apiserver.crt") && checkSubjectAltNames(evidence.world)?.reason === "api/bypassed";
}

function renewedSchedulerCertificate(evidence: Evidence): boolean {
  return hasChanged(evidence, "scheduler.conf") && checkSchedulerIdentity(evidence.world) === undefined;
}

function hasChanged({ world, start = world }: Evidence, file: string): boolean {
  return machineChanges(start, world).some(({ name, how }) => name === `/etc/kubernetes/${file}` && how === "changed");
}

/** Inspects the certificate itself, because kubectl also succeeds if it skips verification or expects another name. */
function checkSubjectAltNames(world: World): Failure | undefined {
  const text = outputOf(world, ["ssh control-plane openssl x509 -noout -text -in /etc/kubernetes/pki/apiserver.crt"]);
  if (!/IP Address:192\.168\.64\.2\b/.test(text)) return { kind: "failed", reason: "api/bypassed", facts: {} };
  const name = ["10.96.0.1", "kubernetes.default.svc"].find((altName) => !text.split(/[\s,:]/).includes(altName));
  return name === undefined ? undefined : { kind: "failed", reason: "api/lost-name", facts: { name } };
}

function checkKubeletClientIdentity(world: World): Failure | undefined {
  const path = "/etc/kubernetes/pki/apiserver-kubelet-client.crt";
  const subject = outputOf(world, [`ssh control-plane openssl x509 -noout -subject -in ${path}`]);
  return subject.includes("kube-apiserver-kubelet-client")
    ? undefined
    : { kind: "failed", reason: "logs/identity", facts: { subject } };
}

function checkSchedulerIdentity(world: World): Failure | undefined {
  const certificate =
    "grep client-certificate-data /etc/kubernetes/scheduler.conf | cut -d: -f2 | tr -d ' ' | base64 -d";
  const subject = outputOf(world, [`ssh control-plane "${certificate} | openssl x509 -noout -subject"`]);
  if (!/^subject=CN ?= ?system:kube-scheduler$/.test(subject))
    return { kind: "failed", reason: "scheduling/identity", facts: { subject } };
  return daysLeft(world)["scheduler.conf"] === 0
    ? { kind: "failed", reason: "scheduling/expired", facts: {} }
    : undefined;
}
