import type { Fault, Outages } from "@workbook/engine";
import type { LabFile } from "@workbook/labs";
import { playgroundOf } from "./playground.ts";

/** The id of the cluster on the playground page. */
export const FREE_CLUSTER: string = playgroundOf("free");
/** Its alternative, with three etcd members on hosts of their own. */
export const ETCD_CLUSTER: string = playgroundOf("free-etcd");

export function isFreeCluster(id: string): boolean {
  return id === FREE_CLUSTER || id === ETCD_CLUSTER;
}

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: nginx
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  type: LoadBalancer
  selector:
    app: web
  ports:
    - port: 80
`;

export const STARTER_FILES: readonly LabFile[] = [{ path: "web.yaml", text: WEB, isEditable: true }];

/** The steady requests with which a new playground opens. */
export const STARTER_TRAFFIC: Fault = {
  kind: "traffic",
  client: {
    name: "users",
    node: "control-plane",
    to: { service: "web" },
    exchange: { kind: "http", port: 80, path: "/" },
    ratePerSecond: 6,
  },
};

/** Things to try on the Deployment of the playground's starter file. */
export const EXPERIMENTS: Readonly<Record<"heal" | "scale" | "badRollout", readonly string[]>> = {
  heal: ["kubectl delete pods -l app=web", "kubectl get pods"],
  scale: ["kubectl scale deployment web --replicas=10"],
  badRollout: ["kubectl set image deployment/web web=nginx:no-such-tag", "sleep 5", "kubectl get pods"],
};

/** A fault that can be turned on and off. Its state is read from the cluster, so it also follows commands and the time control. */
export interface FaultSwitch {
  readonly kind: "power" | "link" | "process" | "traffic";
  readonly name: string;
  /** The keys of the parts in the cluster picture whose menus offer it. */
  readonly parts: readonly string[];
  readonly on: Fault;
  readonly off: Fault;
  readonly isOn: (outages: Outages) => boolean;
  /** The host that must be running for the switch to work. */
  readonly host?: string;
}

const WORKERS = ["worker-1", "worker-2"];
/** They stand for their node in the picture. */
const CONTROL_PLANE_PARTS = ["kube-apiserver", "etcd", "kube-scheduler", "kube-controller-manager"].map(
  (name) => `component ${name}`,
);

export function isDown(host: string, { stopped }: Outages): boolean {
  return stopped.includes(`${host}/containerd`);
}

function powerSwitch(host: string): FaultSwitch {
  return {
    kind: "power",
    name: host,
    parts: [`node ${host}`, ...(host === "control-plane" ? CONTROL_PLANE_PARTS : [])],
    on: { kind: "crash-host", host },
    off: { kind: "boot-host", host },
    isOn: (outages) => isDown(host, outages),
  };
}

function partitionSwitch(a: string, b: string): FaultSwitch {
  const id = `${a} ↔ ${b}`;
  return {
    kind: "link",
    name: id,
    parts: [`link ${id}`, `node ${a}`, `node ${b}`],
    on: { kind: "partition", id, between: [a, b] },
    off: { kind: "heal", id },
    isOn: ({ network }) => network.includes(id),
  };
}

/** A component that is stopped and started with the commands that an administrator would use. */
function componentSwitch(name: string, process: string, stop: string, start: string): FaultSwitch {
  const host = process.split("/")[0];
  const overSsh = (line: string): Fault => ({ kind: "command", line: `ssh ${host} ${line}` });
  const parts = [`node ${host}`, `component ${name}`];
  return {
    kind: "process",
    name,
    parts,
    host,
    on: overSsh(stop),
    off: overSsh(start),
    isOn: ({ stopped }) => stopped.includes(process),
  };
}

function staticPodSwitch(name: string, process: string = name): FaultSwitch {
  const inside = `/etc/kubernetes/manifests/${name}.yaml`;
  const outside = `/etc/kubernetes/${name}.yaml`;
  return componentSwitch(name, `control-plane/${process}`, `mv ${inside} ${outside}`, `mv ${outside} ${inside}`);
}

type FaultSwitches = Readonly<Record<"nodes" | "links" | "components", readonly FaultSwitch[]>>;

const FAULT_SWITCHES: FaultSwitches = {
  nodes: ["control-plane", ...WORKERS].map(powerSwitch),
  links: [
    ...WORKERS.map((worker) => partitionSwitch("control-plane", worker)),
    partitionSwitch("worker-1", "worker-2"),
  ],
  components: [
    staticPodSwitch("kube-apiserver"),
    staticPodSwitch("etcd"),
    staticPodSwitch("kube-scheduler"),
    staticPodSwitch("kube-controller-manager", "deployment-controller"),
    ...WORKERS.map((node) =>
      componentSwitch(`kubelet (${node})`, `${node}/kubelet`, "systemctl stop kubelet", "systemctl start kubelet"),
    ),
  ],
};

const TRAFFIC_SWITCH: FaultSwitch = {
  kind: "traffic",
  name: "users",
  parts: ["client users"],
  host: "control-plane",
  on: { kind: "end-traffic", name: "users" },
  off: STARTER_TRAFFIC,
  isOn: ({ stopped }) => stopped.includes("control-plane/traffic-users"),
};

/** The switches in the menu of a part of the cluster picture. A component's own comes first. */
export function switchesOn(id: string, part: string): readonly FaultSwitch[] {
  const { nodes, components, links } = faultSwitchesOf(id);
  const all = part.startsWith("component ")
    ? [...components, ...nodes]
    : [...nodes, ...components, ...links, TRAFFIC_SWITCH];
  return all.filter(({ parts }) => parts.includes(part));
}

/** The cluster with three etcd members has no static Pods. Its members are crashed in the etcd view. */
export function faultSwitchesOf(id: string): FaultSwitches {
  if (id !== ETCD_CLUSTER) return FAULT_SWITCHES;
  return { ...FAULT_SWITCHES, components: FAULT_SWITCHES.components.filter(({ name }) => name.startsWith("kubelet")) };
}
