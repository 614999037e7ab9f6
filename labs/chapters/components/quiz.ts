import type { Item, Quiz } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("components");

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `components-${experiment}` };
}

function source(url: string): Item["key"] {
  return { from: "source", url: `https://kubernetes.io/docs/${url}` };
}

/** The quiz of chapter 02. Keys from the engine are computed again by `workbook verify`. */
export const componentsQuiz: Quiz = {
  chapter: "components",
  items: [
    {
      id: "control-plane-down",
      claims: ["000-09", "000-15"],
      asks: "run",
      asksConfidence: true,
      key: engine("control-plane-down"),
      kind: "predict-run",
      options: options(
        ["stopped", "control-plane-keeps-pods-alive"],
        ["answered"],
        ["unwatched", "controllers-restart-containers"],
      ),
    },
    {
      id: "without-etcd",
      claims: ["000-12", "000-14", "004-12"],
      asks: "run",
      asksConfidence: true,
      key: engine("proxies-without-etcd"),
      kind: "predict-run",
      options: options(["stopped", "etcd-finds-services"], ["frozen", "proxy-polls-etcd"], ["follow"]),
    },
    {
      id: "without-api",
      claims: ["000-14"],
      asks: "run",
      asksConfidence: true,
      key: engine("proxies-without-api"),
      kind: "predict-run",
      options: options(["frozen"], ["follow", "proxy-polls-etcd"], ["stopped", "proxy-carries-traffic"]),
    },
    {
      id: "names-down",
      claims: ["000-17"],
      asks: "run",
      asksConfidence: true,
      key: engine("without-names"),
      kind: "predict-run",
      options: options(["answered"], ["lost", "names-carry-traffic"], ["stale", "proxy-carries-traffic"]),
    },
    {
      id: "proxies-dead",
      claims: ["000-13"],
      asks: "run",
      asksConfidence: false,
      key: engine("proxies-dead-pod-ip"),
      kind: "predict-run",
      options: options(["lost", "proxy-is-the-network"], ["answered"], ["one-node", "proxy-carries-traffic"]),
    },
    {
      id: "bare-pod",
      claims: ["000-10"],
      asks: "run",
      asksConfidence: true,
      key: engine("controllers-dead"),
      kind: "single",
      options: options(["runs"], ["pending", "controllers-place-pods"], ["refused", "controllers-place-pods"]),
    },
    {
      id: "kubelets-dead",
      claims: ["000-15"],
      asks: "run",
      asksConfidence: false,
      key: engine("kubelets-dead"),
      kind: "single",
      options: options(
        ["restarted", "controllers-restart-containers"],
        ["replaced", "control-plane-keeps-pods-alive"],
        ["hangs-on"],
      ),
    },
    {
      id: "logs",
      claims: ["004-13"],
      asks: "run",
      asksConfidence: true,
      key: engine("logs-without-kubelet"),
      kind: "predict-run",
      options: options(["both", "api-server-calls-nobody"], ["only-get"], ["neither", "scheduler-calls-nodes"]),
    },
    {
      id: "scale-apart",
      claims: ["004-11"],
      asks: "run",
      asksConfidence: false,
      key: engine("controllers-without-scheduler"),
      kind: "single",
      options: options(["ready"], ["pending", "controllers-talk-to-each-other"], ["late", "api-server-pushes"]),
    },
    {
      id: "leases",
      claims: ["000-16"],
      asks: "run",
      asksConfidence: true,
      key: engine("lease-renewals"),
      kind: "number",
      unit: "count",
      right: 60,
      tolerance: 2,
      beliefs: [
        { value: 10, misconception: "components/status-every-time" },
        { value: 600, misconception: "components/status-every-time" },
      ],
    },
    {
      id: "watch-direction",
      claims: ["004-13"],
      asks: "reason",
      asksConfidence: false,
      key: source("concepts/architecture/control-plane-node-communication/"),
      kind: "single",
      options: options(["to-api"], ["from-api", "api-server-pushes"], ["to-etcd", "proxy-polls-etcd"]),
    },
    {
      id: "cloud-balancer",
      claims: ["000-10", "004-02"],
      asks: "recall",
      asksConfidence: false,
      key: source("concepts/architecture/cloud-controller/"),
      kind: "single",
      options: options(
        ["kube-proxy", "proxy-is-the-network"],
        ["api-server", "api-server-pushes"],
        ["cloud-controller-manager"],
      ),
    },
    {
      id: "component-statuses",
      claims: ["004-14"],
      asks: "recall",
      asksConfidence: false,
      key: engine("component-statuses"),
      kind: "single",
      options: options(
        ["fine", "componentstatuses-is-health"],
        ["deprecated"],
        ["gone", "componentstatuses-is-health"],
      ),
    },
    {
      id: "jobs",
      claims: ["000-09", "000-11", "000-13", "000-15", "004-02", "004-03", "004-04"],
      asks: "reason",
      asksConfidence: false,
      key: source("concepts/overview/components/"),
      kind: "match",
      left: ["api-server", "etcd", "scheduler", "kubelet", "kube-proxy"],
      right: ["door", "memory", "place", "run", "rules"],
      pairs: { "api-server": "door", etcd: "memory", scheduler: "place", kubelet: "run", "kube-proxy": "rules" },
      misconception: "components/scheduler-calls-nodes",
    },
    {
      id: "by-hand",
      claims: ["000-08"],
      asks: "run",
      asksConfidence: true,
      key: engine("same-without-kubectl"),
      kind: "single",
      options: options(["refused", "kubectl-is-special"], ["same"], ["other", "kubectl-is-special"]),
    },
  ],
};
