import { objectAt, trace, type TraceLine, type World } from "@workbook/engine";
import { observe, show } from "../../../authoring/steps.ts";
import { exec } from "../../../checks/fork.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { phrase } from "../../../model/phrase.ts";
import { JOIN } from "../old-cluster.ts";

const NODE = "worker-2";

const RUNS: readonly Run[] = [
  {
    steps: [
      JOIN,
      "sleep 5",
      show("kubectl get csr"),
      show("kubectl get nodes"),
      observe("order", ({ lines }) => lines.flatMap((line) => joinStepOf(line) ?? [])),
      `ssh ${NODE} openssl x509 -in /var/lib/kubelet/pki/kubelet-client-current.pem -noout -subject`,
      observe("identity", ({ stdout }) => (stdout.includes(`system:node:${NODE}`) ? "node" : "token")),
    ],
  },
];

export const code: LabCode = {
  checks: {
    joined: atTheEnd(hasJoined),
    key: atTheEnd(noPrivateKeyCopied),
  },
  runs: RUNS,
};

interface NodeObject {
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] };
}

function hasJoined({ world, ran }: Evidence): Failure | undefined {
  const node = objectAt(world, { plural: "nodes", name: NODE }) as NodeObject | undefined;
  const isReady = node?.status?.conditions?.some(({ type, status }) => type === "Ready" && status === "True") === true;
  if (isReady)
    return hasNodeCertificate(world) ? undefined : { kind: "failed", reason: "joined/object-only", facts: {} };
  const lastError = ran.flatMap(({ stderr }) => stderr.split("\n").filter((line) => line.startsWith("error:"))).at(-1);
  return { kind: "failed", reason: "joined", facts: { said: lastError ?? phrase("not-joined") } };
}

/** No private key of the control plane is on the node, or ever was. */
function noPrivateKeyCopied({ world }: Evidence): Failure | undefined {
  const { stdout } = exec(
    world,
    `ssh ${NODE} 'grep -rlE "PRIVATE KEY|client-key-data" /root /home /tmp /var/tmp /opt /etc'`,
  );
  const [path] = stdout.split("\n");
  if (path !== "") return { kind: "failed", reason: "key", facts: { path } };
  const isCopied = trace(world).some(
    ({ reason, actor }) => reason === "PrivateKeyReceived" && actor.startsWith(`${NODE}/`),
  );
  return isCopied ? { kind: "failed", reason: "key/removed", facts: {} } : undefined;
}

function joinStepOf({ reason, object, facts }: TraceLine): string | undefined {
  const kind = object?.kind ?? "";
  if (reason === "CertificateSigned") return "signature";
  if (reason === "ObjectUpdated" && facts?.["verb"] === "update approval") return "approval";
  if (reason !== "ObjectCreated") return undefined;
  return { Secret: "token", CertificateSigningRequest: "request", Node: "node", Lease: "lease" }[kind];
}

function hasNodeCertificate(world: World): boolean {
  const path = "/var/lib/kubelet/pki/kubelet-client-current.pem";
  return exec(world, `ssh ${NODE} openssl x509 -in ${path} -noout -subject`).stdout.includes(`system:node:${NODE}`);
}
