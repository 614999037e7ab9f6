// `kubeadm join`, after kubeadm 1.34.3 and the kubelet's TLS bootstrap (pkg/kubelet/certificate/bootstrap). Not modeled: the signature of cluster-info, of which only the
// token matters here, and how long kubeadm retries the discovery.
import type { Node } from "../../api/generated/types.ts";
import { notSimulated, type ToolResult, stdoutResult } from "../../foundations/posix/tool.ts";
import { fileAt } from "../os/files/file-system.ts";
import { runUntilFailure } from "../os/packages/session.ts";
import { etcdData } from "../component-startup/etcd-data.ts";
import { PRIVATE_KEY, KUBELET_CERTIFICATE, kubeconfigText } from "./files.ts";
import { caCertificatePem, PKI } from "./certificate-specs.ts";
import { type KubeadmInvocation, readingConfigLines, kubeadmError } from "./kubeadm-certs.ts";
import { requestCertificate } from "../component-startup/request-certificate.ts";
import { connectionProblem } from "../component-startup/server-address.ts";
import {
  type KubeadmClient,
  clientOf,
  isReady,
  KUBELET_CONF,
  serverOf,
  type StoredConfiguration,
  fetchStoredConfiguration,
} from "./cluster.ts";
import {
  CREATING_MANIFESTS,
  createCredentials,
  kubeconfigAdvice,
  markControlPlane,
  SHARED_CERTIFICATE_PHASES,
  sharedFiles,
  writeManifests,
} from "./control-plane.ts";
import { requestEtcdMembers, memberOf, peerUrlOf } from "./etcd-members.ts";
import { CHECKING_KUBELET, addOnProcesses, kubeletCheck, kubeletStart } from "./kubelet-start.ts";
import {
  checkFileAbsent,
  COMPONENTS,
  controlPlaneFindings,
  nodeFindings,
  imagePullOutput,
  reportPreflight,
} from "./preflight.ts";
import { downloadCertificates, keyProblem } from "./shared-certificates.ts";
import { type OutputWithPlan, phaseFailure, runInSteps, outputLines, type KubeadmStep, writeFiles } from "./steps.ts";
import { CA_CERT_HASH, tokenProblem } from "./tokens.ts";

export function join(invocation: KubeadmInvocation): ToolResult {
  const isControlPlane = invocation.has("control-plane");
  const bootstrapping = outputLines("[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap");
  const stepsOf = (stored: StoredConfiguration): readonly KubeadmStep[] => [
    kubeletCheck(
      invocation,
      "kubelet-wait-bootstrap",
      isControlPlane ? bootstrapping : runUntilFailure(bootstrapping, stdoutResult(JOINED_MESSAGE)),
    ),
    ...(isControlPlane
      ? [() => addMember(invocation, stored), (waitedSeconds: number) => promote(invocation, waitedSeconds)]
      : []),
  ];
  return runInSteps(invocation, () => begin(invocation), stepsOf);
}

function begin(invocation: KubeadmInvocation): OutputWithPlan<StoredConfiguration> {
  const { has, value, site, apiAccess } = invocation;
  const headers = { authorization: `Bearer ${value("token")}` };
  const client: KubeadmClient = (request) => apiAccess.request({ ...request, headers });
  const files = [KUBELET_CONF, ...(has("control-plane") ? [] : [`${PKI}/ca.crt`])];
  const checked = runUntilFailure(
    flagProblem(invocation) ?? outputLines("[preflight] Running pre-flight checks"),
    () =>
      reportPreflight(invocation, [
        ...files.map((path) => checkFileAbsent(invocation, path)),
        ...nodeFindings(invocation),
      ]),
    () => discover(invocation, client),
    outputLines(...readingConfigLines("preflight")),
  );
  if (checked.code !== 0) return checked;
  const plan = fetchStoredConfiguration(
    invocation,
    client,
    "error execution phase preflight: unable to fetch the kubeadm-config ConfigMap",
  );
  if ("code" in plan) return runUntilFailure(checked, plan);
  const nameTakenMessage = `a Node with name "${site.name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`;
  const printed = runUntilFailure(
    checked,
    () => (has("control-plane") ? prepareControlPlane(invocation, client, plan) : stdoutResult("")),
    isReady(client({ method: "GET", path: `/api/v1/nodes/${site.name}` })?.body as Node)
      ? kubeadmError(`error execution phase kubelet-start: ${nameTakenMessage}`)
      : stdoutResult(""),
    () => bootstrap(invocation, plan, requestCertificate(site.name, { headers }, apiAccess)),
    () => kubeletStart(invocation, plan),
    outputLines(CHECKING_KUBELET),
  );
  return { ...printed, plan };
}

const UNSAFE_DISCOVERY_ERROR =
  'discovery.bootstrapToken.caCertHashes: Invalid value: "": using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue';

function aggregate(errors: readonly string[]): string {
  return errors.length === 1 ? errors.join("") : `[${errors.join(", ")}]`;
}

function flagProblem({ has, value, operands }: KubeadmInvocation): ToolResult | undefined {
  const token = value("token") ?? "";
  if (operands.length === 0 && !has("endpoint") && token === "")
    return kubeadmError('discovery: Invalid value: "": bootstrapToken or file must be set');
  const errors = [
    ...(has("discovery-token-ca-cert-hash") || has("discovery-token-unsafe-skip-ca-verification")
      ? []
      : [UNSAFE_DISCOVERY_ERROR]),
    ...(tokenProblem(token) === undefined ? [] : ["bootstrapToken.token", "tlsBootstrapToken"]).map(
      (field) => `discovery.${field}: Invalid value: "${token}": the bootstrap token is invalid`,
    ),
  ];
  if (errors.length > 0) return kubeadmError(aggregate(errors));
  return keyProblem(value("certificate-key"));
}

function discover(
  { value, values, operands, site, apiAccess, context }: KubeadmInvocation,
  client: KubeadmClient,
): ToolResult {
  const discoveryError = (reason: string): ToolResult =>
    kubeadmError(`error execution phase preflight: couldn't validate the identity of the API Server: ${reason}`);
  const found = client({ method: "GET", path: `/api/v1/nodes/${site.name}` });
  const refused = found === undefined ? `dial tcp ${site.serverIp}:6443: connect: connection refused` : undefined;
  const unreachable =
    connectionProblem(`https://${operands[0] ?? value("endpoint")}`, { ...context, apiServerIp: site.serverIp }) ??
    refused;
  if (unreachable !== undefined) return discoveryError(`failed to request the cluster-info ConfigMap: ${unreachable}`);
  // The node does not trust the server yet, so it asks without its token.
  const info = apiAccess.request({ method: "GET", path: "/api/v1/namespaces/kube-public/configmaps/cluster-info" });
  if (info?.code === 401 || info?.code === 403)
    return discoveryError(
      `failed to request the cluster-info ConfigMap: ${(info.body as { readonly message: string }).message}`,
    );
  if (found?.code === 401)
    return discoveryError(
      `could not find a JWS signature in the cluster-info ConfigMap for token ID "${value("token")?.slice(0, 6)}"`,
    );
  const pinned = values("discovery-token-ca-cert-hash").flatMap((list) => list.split(","));
  return pinned.length === 0 || pinned.includes(CA_CERT_HASH)
    ? stdoutResult("")
    : discoveryError(
        `cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${CA_CERT_HASH}" are pinned`,
      );
}

function bootstrap(
  invocation: KubeadmInvocation,
  { configuration }: StoredConfiguration,
  certificate: string | undefined,
): ToolResult {
  if (certificate === undefined) return phaseFailure("kubelet-wait-bootstrap", "the kubelet got no client certificate");
  writeFiles(invocation.context, {
    [`${PKI}/ca.crt`]: caCertificatePem("ca"),
    [KUBELET_CONF]: kubeconfigText(serverOf(configuration, invocation.site), {
      user: "default-auth",
      certificate: { path: KUBELET_CERTIFICATE },
    }),
    [KUBELET_CERTIFICATE]: certificate + PRIVATE_KEY,
  });
  for (const name of addOnProcesses(invocation)) invocation.machine.emit({ kind: "service", name, to: "running" });
  return stdoutResult("");
}

const JOINED_MESSAGE = `
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.

`;

/** Source: phases/certs, SharedCertificateExists. */
const REQUIRED_SHARED_FILES = [
  ["ca.crt", "certificate for CA", "certificate"],
  ["sa.key", "key for service account", "private key"],
  ["sa.pub", "key for service account", "public key"],
  ["front-proxy-ca.crt", "certificate for front-proxy CA", "certificate"],
  ["etcd/ca.crt", "certificate for etcd CA", "certificate"],
] as const;

function prepareControlPlane(
  invocation: KubeadmInvocation,
  client: KubeadmClient,
  { configuration }: StoredConfiguration,
): ToolResult {
  const key = invocation.value("certificate-key");
  const isMissing = (path: string): boolean => key === undefined && fileAt(invocation.context.disk, path) === undefined;
  const missing = REQUIRED_SHARED_FILES.flatMap(([file, what, kind]) => {
    const path = `${PKI}/${file}`;
    return isMissing(path) && !(file === "sa.pub" && isMissing(`${PKI}/sa.key`))
      ? [`failure loading ${what}: couldn't load the ${kind} file ${path}: open ${path}: no such file or directory`]
      : [];
  });
  if (configuration.controlPlaneEndpoint === undefined)
    return cannotHostControlPlane(
      "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address",
    );
  if (missing.length > 0) return cannotHostControlPlane(aggregate(missing));
  const external = SHARED_CERTIFICATE_PHASES.flatMap((name) => Object.keys(sharedFiles(name))).find(isMissing);
  if (external !== undefined) return notSimulated("kubeadm", "an external CA", { instead: `copy ${external} too` });
  if (invocation.machine.state.settings.daemons?.["etcd"] === undefined)
    return notSimulated("kubeadm", "a further control plane node in this cluster", {
      instead: "use a cluster that starts from bare machines",
    });
  return runUntilFailure(
    outputLines("[preflight] Running pre-flight checks before initializing the new control plane instance"),
    reportPreflight(invocation, controlPlaneFindings(invocation, configuration, [])),
    imagePullOutput("preflight"),
    () => (key === undefined ? stdoutResult("") : downloadCertificates(invocation, client, key)),
    () => createCredentials(invocation, configuration, "admin controller-manager scheduler"),
    CREATING_MANIFESTS,
    () => writeManifests(invocation, configuration, COMPONENTS.slice(0, 3)),
    outputLines("[check-etcd] Checking that the etcd cluster is healthy"),
  );
}

function cannotHostControlPlane(reason: string): ToolResult {
  return kubeadmError(`error execution phase preflight: 
One or more conditions for hosting a new control plane instance is not satisfied.

${reason}

Please ensure that:
* The cluster has a stable controlPlaneEndpoint address.
* The certificates that must be shared among control plane instances are provided.
`);
}

/** The new member is a learner until it has caught up, so that the cluster keeps its quorum. */
function addMember(invocation: KubeadmInvocation, { configuration }: StoredConfiguration): ToolResult {
  const { members = [], error } = requestEtcdMembers(invocation, {
    kind: "member-add",
    peerUrls: [peerUrlOf(invocation)],
    isLearner: true,
  });
  if (error !== undefined)
    return kubeadmError(
      `error execution phase etcd-join: error creating local etcd static pod manifest file: ${error}`,
    );
  const all = members.map(
    ({ name, peerUrls: [url] }) => `${url === peerUrlOf(invocation) ? invocation.site.name : name}=${url}`,
  );
  const { local } = configuration.etcd;
  const extraArgs = [
    ...(local.extraArgs ?? []),
    { name: "initial-cluster", value: all.join(",") },
    { name: "initial-cluster-state", value: "existing" },
  ];
  writeFiles(invocation.context, etcdData(invocation.machine.state, local.dataDir));
  writeManifests(invocation, { ...configuration, etcd: { local: { ...local, extraArgs } } }, ["etcd"]);
  return outputLines(
    "[etcd] Announced new etcd member joining to the existing etcd cluster",
    '[etcd] Creating static Pod manifest for "etcd"',
    "[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s",
  );
}

function promote(invocation: KubeadmInvocation, waitedSeconds: number): ToolResult | undefined {
  const { id = "", isLearner = true } = memberOf(invocation) ?? {};
  const { error } = isLearner ? requestEtcdMembers(invocation, { kind: "member-promote", member: id }) : {};
  const marked = error === undefined ? markControlPlane(invocation, clientOf(invocation)) : undefined;
  if (marked === undefined)
    return waitedSeconds < 120 ? undefined : phaseFailure("etcd-join", error ?? "the Node could not be labelled");
  const stdout = `${marked.stdout}
This node has joined the cluster and a new control plane instance was created:

* Certificate signing request was sent to apiserver and approval was received.
* The Kubelet was informed of the new secure connection details.
* Control plane label and taint were applied to the new node.
* The Kubernetes control plane instances scaled up.
* A new etcd member was added to the local/stacked etcd cluster.

To start administering your cluster from this node, ${kubeconfigAdvice("\t")}
Run 'kubectl get nodes' to see this node join the cluster.\n\n`;
  return {
    ...stdoutResult(stdout),
    stderr:
      "workbook: not simulated: failover. This node's etcd member votes, but its other components never take over.\n",
  };
}
