import { inForms } from "../../model/item.ts";
import type { Item, Quiz, Variant } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("dns");

const RELEASE = "https://kubernetes.io/blog/2018/12/03/kubernetes-1-13-release-announcement/";
const EXTERNAL_DNS = "https://github.com/kubernetes-sigs/external-dns";

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `dns-${experiment}` };
}

/** A name, how many are tried for it, and what those say who hold a belief. */
function searched(name: string, right: number, wrong: number, belief: string): Variant {
  return {
    facts: { name },
    question: {
      kind: "number",
      unit: "count",
      right,
      tolerance: 0,
      beliefs: [{ value: wrong, misconception: `dns/${belief}` }],
    },
  };
}

/** The quiz of chapter 32. Keys from the engine are computed again by `workbook verify`. */
export const dnsQuiz: Quiz = {
  chapter: "dns",
  items: [
    {
      id: "since",
      claims: ["000-30", "003-116"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: RELEASE },
      kind: "single",
      options: options(
        ["one-eleven", "service-discovery/kubedns-answers"],
        ["one-thirteen"],
        ["never", "service-discovery/kubedns-answers"],
      ),
    },
    {
      id: "source",
      claims: ["003-110", "003-114"],
      asks: "run",
      asksConfidence: true,
      key: engine("source"),
      kind: "single",
      options: options(["etcd", "reads-etcd"], ["file", "zone-is-a-file"], ["api-server"]),
    },
    {
      id: "who-writes",
      claims: ["003-105", "003-113"],
      asks: "run",
      asksConfidence: true,
      key: engine("who-writes"),
      kind: "single",
      options: options(["kubelet"], ["coredns", "server-writes-the-file"], ["image", "file-stays"]),
    },
    {
      id: "host-network",
      claims: ["003-105"],
      asks: "run",
      asksConfidence: true,
      key: engine("host-network"),
      kind: "predict-run",
      options: options(["cluster", "host-network-is-no-matter"], ["node"], ["nobody", "host-network-is-no-matter"]),
    },
    {
      id: "unnamed-port",
      claims: ["003-108"],
      asks: "run",
      asksConfidence: false,
      key: engine("unnamed-port"),
      kind: "single",
      options: options(["all", "every-port-has-a-record"], ["first", "every-port-has-a-record"], ["named"]),
    },
    {
      id: "nobody-ready",
      claims: ["003-74", "003-107"],
      asks: "run",
      asksConfidence: true,
      key: engine("nobody-ready"),
      kind: "predict-run",
      options: options(["nothing"], ["cluster-ip", "headless-has-an-address"], ["pods", "unready-has-a-name"]),
    },
    inForms({ id: "queries", claims: ["003-106"], asks: "run", asksConfidence: true, key: engine("queries") }, [
      searched("www.example.com", 4, 1, "dots-make-it-absolute"),
      searched("api.example.com.", 1, 4, "last-dot-means-nothing"),
      searched("db.ops", 2, 1, "dots-make-it-absolute"),
    ]),
    {
      id: "pod-name",
      claims: ["000-52"],
      asks: "run",
      asksConfidence: false,
      key: engine("pod-name"),
      kind: "predict-run",
      options: options(["found", "every-pod-has-a-name"], ["unknown"], ["same-node", "every-pod-has-a-name"]),
    },
    {
      id: "new-service",
      claims: ["003-103", "003-110", "003-111"],
      asks: "run",
      asksConfidence: true,
      key: engine("new-service"),
      kind: "predict-run",
      options: options(["later", "zone-is-a-file"], ["restart", "restart-helps"], ["at-once"]),
    },
    {
      id: "what-helps",
      claims: ["000-17", "003-104"],
      asks: "run",
      asksConfidence: false,
      key: engine("what-helps"),
      kind: "single",
      options: options(["client", "restart-helps"], ["coredns"], ["file", "file-stays"]),
    },
    {
      id: "published",
      claims: ["002-06"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: EXTERNAL_DNS },
      kind: "single",
      options: options(["reached", "names-are-pods"], ["refused", "no-record-is-no-name"], ["unreachable"]),
    },
  ],
};
