// Replaces the static Pods of a control plane node, one after another. After kubeadm 1.34.3, phases/upgrade/staticpods.go. Not modeled: the backup of etcd's data.
import { withFormerProbes } from "../../api/kubeadm/former-probes.ts";
import { type ClusterConfiguration, imageOf } from "../../api/kubeadm/cluster-configuration.ts";
import { values } from "../../foundations/kernel/sorted-map.ts";
import { type ToolResult, stdoutResult } from "../../foundations/posix/tool.ts";
import { fileAt, namesIn } from "../os/files/file-system.ts";
import { MANIFESTS } from "../os/files/manifest-directory.ts";
import { runUntilFailure } from "../os/packages/session.ts";
import { type KubeadmInvocation, kubeadmError, renewNamed } from "./kubeadm-certs.ts";
import type { Container } from "../state.ts";
import { etcdDirectoryOf, manifestOf, rememberManifests } from "./control-plane.ts";
import { outputLines, type KubeadmStep, writeFiles } from "./steps.ts";
import { instancesOf } from "./upgrade-plan.ts";

export interface StaticPodRollout {
  readonly configuration: ClusterConfiguration;
  /** The components whose manifests change. */
  readonly changed: readonly string[];
  /** The time in the names of the backups. */
  readonly stamp: string;
}

/** In the order of the upgrade, with the certificates that are renewed for each. */
const CERTIFICATES: Readonly<Record<string, readonly string[]>> = {
  etcd: ["etcd-server", "etcd-peer", "etcd-healthcheck-client"],
  "kube-apiserver": ["apiserver", "apiserver-kubelet-client", "front-proxy-client", "apiserver-etcd-client"],
  "kube-controller-manager": ["controller-manager.conf"],
  "kube-scheduler": ["scheduler.conf"],
};

const pathOf = (name: string): string => `${MANIFESTS}/${name}.yaml`;
const backupsOf = ({ stamp }: StaticPodRollout): string => `/etc/kubernetes/tmp/kubeadm-backup-manifests-${stamp}`;
const log = (...texts: readonly string[]): ToolResult =>
  outputLines(...texts.map((text) => `[upgrade/staticpods] ${text}`));

/** The manifests are written from the cluster's configuration again, so changes made by hand are lost. */
export function changedComponents(
  invocation: KubeadmInvocation,
  configuration: ClusterConfiguration,
): readonly string[] {
  const changed = Object.keys(CERTIFICATES).filter((name) => !isCurrent(name, invocation, configuration));
  // etcd restarts with the API server, to load its renewed certificates.
  return changed.includes("kube-apiserver") && renewsCertificates(invocation)
    ? [...new Set(["etcd", ...changed])]
    : changed;
}

/** Compares as the kubelet does, which restarts nothing if only the probes have changed from their former form. */
function isCurrent(name: string, invocation: KubeadmInvocation, configuration: ClusterConfiguration): boolean {
  const { context, site } = invocation;
  const text = fileAt(context.disk, pathOf(name))?.text ?? "";
  return withFormerProbes(text, site.ip) === withFormerProbes(manifestOf(name, invocation, configuration), site.ip);
}

function renewsCertificates({ value }: KubeadmInvocation): boolean {
  return value("certificate-renewal") !== "false";
}

export function staticPodSteps(invocation: KubeadmInvocation, rollout: StaticPodRollout): readonly KubeadmStep[] {
  const names = Object.keys(CERTIFICATES).filter(
    (name) => name !== "etcd" || invocation.value("etcd-upgrade") !== "false",
  );
  const steps = names.flatMap((name): readonly KubeadmStep[] => {
    const preparing = log(`Preparing for "${name}" upgrade`);
    return rollout.changed.includes(name)
      ? [
          () => runUntilFailure(preparing, replaceManifest(invocation, name, rollout)),
          (waitedSeconds) =>
            checkRestarted(invocation, name, rollout) ?? rollBackIfTimedOut(invocation, name, rollout, waitedSeconds),
        ]
      : [() => runUntilFailure(preparing, log(`Current and new manifests of ${name} are equal, skipping upgrade`))];
  });
  const last = (): ToolResult => {
    for (const name of renewsCertificates(invocation) ? ["admin.conf", "super-admin.conf"] : [])
      renewNamed(name, invocation);
    return outputLines("[upgrade/control-plane] The control plane instance for this node was successfully upgraded!");
  };
  return [...steps, last];
}

function containerOf({ machine }: KubeadmInvocation, name: string): Container | undefined {
  return values(machine.state.containers).find(({ view }) => view.name === name && view.state === "running");
}

function replaceManifest(invocation: KubeadmInvocation, name: string, rollout: StaticPodRollout): ToolResult {
  const renewed = (renewsCertificates(invocation) ? (CERTIFICATES[name] ?? []) : []).filter((certificate) =>
    renewNamed(certificate, invocation),
  );
  const path = pathOf(name);
  const backup = `${backupsOf(rollout)}/${name}.yaml`;
  const before = fileAt(invocation.context.disk, path)?.text ?? "";
  const after = manifestOf(name, invocation, rollout.configuration);
  const isSame = isCurrent(name, invocation, rollout.configuration);
  const stderr = name === "etcd" ? dataDirectoryNotice(invocation, rollout.configuration) : "";
  rememberManifests(invocation, rollout.configuration);
  writeFiles(invocation.context, { [backup]: before, [path]: after });
  const printed = log(
    ...renewed.map((certificate) => `Renewing ${certificate} certificate`),
    isSame
      ? `Restarting the ${name} static pod and backing up its manifest to "${backup}"`
      : `Moving new manifest to "${path}" and backing up old manifest to "${backup}"`,
    "Waiting for the kubelet to restart the component",
    "This can take up to 5m0s",
  );
  return isSame
    ? { ...printed, script: `crictl stop ${containerOf(invocation, name)?.view.id} >/dev/null 2>&1; true` }
    : { ...printed, stderr };
}

function dataDirectoryNotice(invocation: KubeadmInvocation, { etcd }: ClusterConfiguration): string {
  const inUse = etcdDirectoryOf(invocation);
  return inUse === etcd.local.dataDir
    ? ""
    : `workbook: not simulated: etcd's data is in ${inUse}, but kubeadm-config names ${etcd.local.dataDir}. A real etcd would start on whatever is there. This one exits unless it finds the current data.\n`;
}

function checkRestarted(
  invocation: KubeadmInvocation,
  name: string,
  { configuration }: StaticPodRollout,
): ToolResult | undefined {
  const { view } = containerOf(invocation, name) ?? {};
  if (view === undefined || view.createdAt < (fileAt(invocation.context.disk, pathOf(name))?.modifiedAt ?? 0))
    return undefined;
  const instances = instancesOf(invocation, `component=${name}`);
  if (
    !instances.some(([node, tag]) => node === invocation.site.name && imageOf(name, configuration).endsWith(`:${tag}`))
  )
    return undefined;
  return runUntilFailure(
    outputLines(`[apiclient] Found ${instances.length} Pods for label selector component=${name}`),
    log(`Component "${name}" upgraded successfully!`),
    stdoutResult(name === "etcd" ? "[upgrade/etcd] Waiting for etcd to become available\n" : ""),
  );
}

function rollBackIfTimedOut(
  { context, site }: KubeadmInvocation,
  name: string,
  rollout: StaticPodRollout,
  waitedSeconds: number,
): ToolResult | undefined {
  if (waitedSeconds < 300) return undefined;
  for (const file of namesIn(context.disk, backupsOf(rollout)))
    writeFiles(context, {
      [`${MANIFESTS}/${file}`]: fileAt(context.disk, `${backupsOf(rollout)}/${file}`)?.text ?? "",
    });
  const etcd =
    name === "etcd"
      ? "fatal error when trying to upgrade the etcd cluster, rolled the state back to pre-upgrade state: "
      : "";
  return kubeadmError(
    `error execution phase control-plane: couldn't complete the static pod upgrade: ${etcd}couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: static Pod hash for component ${name} on Node ${site.name} did not change after 5m0s: context deadline exceeded`,
  );
}
