// Generates the control plane's static Pod manifests. Follows kubeadm 1.34.3 `init phase control-plane all` and `init
// phase etcd local`, with the image versions of 1.36.
// Not modeled: annotations, certificate mounts outside the PKI directory.
import { printYaml } from "../yaml/print.ts";
import { type ClusterConfiguration, type ComponentExtras, type ExtraVolume, imageOf } from "./cluster-configuration.ts";
import { type ComponentName, probesOf } from "./probes.ts";

const PKI = "/etc/kubernetes/pki";

interface Component {
  readonly name: ComponentName;
  /** One on each line, without the dashes; kubeadm sorts them. */
  readonly flags: string;
  readonly cpu: string;
  /** The host directories and files to mount, by volume name. */
  readonly hostPaths: Readonly<Record<string, string>>;
}

/** The name of the volume with a component's kubeconfig. */
const KUBECONFIG = "kubeconfig";

function etcdAt(ip: string, node: string, dataDir: string): Component {
  return {
    name: "etcd",
    flags: `
advertise-client-urls=https://${ip}:2379
cert-file=${PKI}/etcd/server.crt
client-cert-auth=true
data-dir=${dataDir}
feature-gates=InitialCorruptCheck=true
initial-advertise-peer-urls=https://${ip}:2380
initial-cluster=${node}=https://${ip}:2380
key-file=${PKI}/etcd/server.key
listen-client-urls=https://127.0.0.1:2379,https://${ip}:2379
listen-metrics-urls=http://127.0.0.1:2381
listen-peer-urls=https://${ip}:2380
name=${node}
peer-cert-file=${PKI}/etcd/peer.crt
peer-client-cert-auth=true
peer-key-file=${PKI}/etcd/peer.key
peer-trusted-ca-file=${PKI}/etcd/ca.crt
snapshot-count=10000
trusted-ca-file=${PKI}/etcd/ca.crt
watch-progress-notify-interval=5s`,
    cpu: "100m",
    hostPaths: { "etcd-data": dataDir, "etcd-certs": `${PKI}/etcd` },
  };
}

function apiServerAt(ip: string): Component {
  return {
    name: "kube-apiserver",
    flags: `
advertise-address=${ip}
allow-privileged=true
authorization-mode=Node,RBAC
client-ca-file=${PKI}/ca.crt
enable-admission-plugins=NodeRestriction
enable-bootstrap-token-auth=true
etcd-cafile=${PKI}/etcd/ca.crt
etcd-certfile=${PKI}/apiserver-etcd-client.crt
etcd-keyfile=${PKI}/apiserver-etcd-client.key
etcd-servers=https://127.0.0.1:2379
kubelet-client-certificate=${PKI}/apiserver-kubelet-client.crt
kubelet-client-key=${PKI}/apiserver-kubelet-client.key
kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname
proxy-client-cert-file=${PKI}/front-proxy-client.crt
proxy-client-key-file=${PKI}/front-proxy-client.key
requestheader-allowed-names=front-proxy-client
requestheader-client-ca-file=${PKI}/front-proxy-ca.crt
requestheader-extra-headers-prefix=X-Remote-Extra-
requestheader-group-headers=X-Remote-Group
requestheader-username-headers=X-Remote-User
secure-port=6443
service-account-issuer=https://kubernetes.default.svc.cluster.local
service-account-key-file=${PKI}/sa.pub
service-account-signing-key-file=${PKI}/sa.key
service-cluster-ip-range=10.96.0.0/12
tls-cert-file=${PKI}/apiserver.crt
tls-private-key-file=${PKI}/apiserver.key`,
    cpu: "250m",
    hostPaths: { "k8s-certs": PKI },
  };
}

const controllerManager: Component = {
  name: "kube-controller-manager",
  flags: `
allocate-node-cidrs=true
authentication-kubeconfig=/etc/kubernetes/controller-manager.conf
authorization-kubeconfig=/etc/kubernetes/controller-manager.conf
bind-address=127.0.0.1
client-ca-file=${PKI}/ca.crt
cluster-cidr=10.244.0.0/16
cluster-name=kubernetes
cluster-signing-cert-file=${PKI}/ca.crt
cluster-signing-key-file=${PKI}/ca.key
controllers=*,bootstrapsigner,tokencleaner
kubeconfig=/etc/kubernetes/controller-manager.conf
leader-elect=true
requestheader-client-ca-file=${PKI}/front-proxy-ca.crt
root-ca-file=${PKI}/ca.crt
service-account-private-key-file=${PKI}/sa.key
service-cluster-ip-range=10.96.0.0/12
use-service-account-credentials=true`,
  cpu: "200m",
  hostPaths: { "k8s-certs": PKI, [KUBECONFIG]: "/etc/kubernetes/controller-manager.conf" },
};

const scheduler: Component = {
  name: "kube-scheduler",
  flags: `
authentication-kubeconfig=/etc/kubernetes/scheduler.conf
authorization-kubeconfig=/etc/kubernetes/scheduler.conf
bind-address=127.0.0.1
kubeconfig=/etc/kubernetes/scheduler.conf
leader-elect=true`,
  cpu: "100m",
  hostPaths: { [KUBECONFIG]: "/etc/kubernetes/scheduler.conf" },
};

/** The files in /etc/kubernetes/manifests of a control plane. */
export function staticPods(
  ip: string,
  node: string,
  configuration: ClusterConfiguration,
): Readonly<Record<string, string>> {
  const { etcd, apiServer, networking } = configuration;
  const manager =
    networking.podSubnet === undefined
      ? { ...controllerManager, flags: controllerManager.flags.replace(CIDR_FLAGS, "") }
      : controllerManager;
  const components = [
    [etcdAt(ip, node, etcd.local.dataDir), etcd.local],
    [apiServerAt(ip), apiServer],
    [manager, configuration.controllerManager],
    [scheduler, configuration.scheduler],
  ] as const;
  return Object.fromEntries(
    components.map(([component, extras]) => [
      `${component.name}.yaml`,
      printYaml(podOf(component, { image: imageOf(component.name, configuration), ip }, extras)),
    ]),
  );
}

const CIDR_FLAGS = /\n(?:allocate-node-cidrs|cluster-cidr|service-cluster-ip-range)=.*/g;

function podOf(
  { name, flags, cpu, hostPaths }: Component,
  { image, ip }: { readonly image: string; readonly ip: string },
  { extraArgs = [], extraVolumes = [] }: ComponentExtras,
): object {
  const defaultFlags = flags
    .trim()
    .split("\n")
    .filter((flag) => !extraArgs.some((extra) => flag.startsWith(`${extra.name}=`)));
  const allFlags = [...defaultFlags, ...extraArgs.map((extra) => `${extra.name}=${extra.value}`)];
  const volumes = volumesOf(hostPaths, extraVolumes);
  const mounts = volumes.map(({ mountPath, name: volume, readOnly }) => ({
    mountPath,
    name: volume,
    ...(readOnly === true ? { readOnly } : {}),
  }));
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { labels: { component: name, tier: "control-plane" }, name, namespace: "kube-system" },
    spec: {
      containers: [
        {
          command: [name, ...allFlags.map((flag) => `--${flag}`)],
          image,
          imagePullPolicy: "IfNotPresent",
          name,
          resources: { requests: { cpu } },
          ...probesOf(name, ip, { extraArgs }),
          volumeMounts: mounts,
        },
      ],
      hostNetwork: true,
      priority: 2_000_001_000,
      priorityClassName: "system-node-critical",
      securityContext: { seccompProfile: { type: "RuntimeDefault" } },
      volumes: volumes.map(({ name: volume, hostPath: path, pathType: type = "" }) => ({
        hostPath: { path, type },
        name: volume,
      })),
    },
  };
}

/** An extra volume replaces an earlier one of the same name. */
function volumesOf(hostPaths: Component["hostPaths"], extraVolumes: readonly ExtraVolume[]): readonly ExtraVolume[] {
  const own = Object.entries(hostPaths).map(([name, path]) => ({
    name,
    hostPath: path,
    mountPath: path,
    pathType: name === KUBECONFIG ? "FileOrCreate" : "DirectoryOrCreate",
  }));
  if (extraVolumes.length === 0) return own;
  const byName = new Map([...own, ...extraVolumes].map((volume) => [volume.name, volume]));
  return [...byName.values()].toSorted((one, other) => (one.name < other.name ? -1 : 1));
}
