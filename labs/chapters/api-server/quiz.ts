import type { Item, Quiz } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("api-server");

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `api-server-${experiment}` };
}

function source(url: string): Item["key"] {
  return { from: "source", url: `https://kubernetes.io/docs/${url}` };
}

/** The quiz of chapter 16. Keys from the engine are computed again by `workbook verify`. */
export const apiServerQuiz: Quiz = {
  chapter: "api-server",
  items: [
    {
      id: "authorization",
      claims: ["004-33", "004-34"],
      asks: "reason",
      asksConfidence: true,
      key: source("reference/access-authn-authz/authorization/"),
      kind: "single",
      options: options(
        ["identifies", "authorization-authenticates"],
        ["decides"],
        ["rewrites", "validating-comes-first"],
      ),
    },
    {
      id: "invalid-and-over-quota",
      claims: ["004-31", "004-35"],
      asks: "run",
      asksConfidence: true,
      key: engine("invalid-and-over-quota"),
      kind: "predict-run",
      options: options(["validation"], ["quota", "validating-comes-first"], ["permission", "forbidden-is-always-rbac"]),
    },
    {
      id: "reads-and-hooks",
      claims: ["004-35"],
      asks: "run",
      asksConfidence: true,
      key: engine("reads-and-hooks"),
      kind: "predict-run",
      options: options(["neither", "admission-for-reads"], ["both", "policy-works-by-itself"], ["only-reads"]),
    },
    {
      id: "hook-after-restart",
      claims: ["003-04"],
      asks: "run",
      asksConfidence: false,
      key: engine("hook-after-restart"),
      kind: "predict-run",
      options: options(["free", "restart-forgets"], ["still-refused"], ["for-a-while", "restart-forgets"]),
    },
    {
      id: "conflict",
      claims: ["004-20", "004-32"],
      asks: "reason",
      asksConfidence: true,
      key: source("reference/using-api/api-concepts/"),
      kind: "single",
      options: options(["again", "retry-unchanged"], ["correct", "conflict-is-a-bad-object"], ["reread"]),
    },
    {
      id: "unversioned",
      claims: ["004-21"],
      asks: "run",
      asksConfidence: true,
      key: engine("unversioned-write"),
      kind: "predict-run",
      options: options(["overwritten"], ["conflict", "version-is-required"], ["merged", "put-merges"]),
    },
    {
      id: "versions",
      claims: ["004-17", "004-19"],
      asks: "run",
      asksConfidence: false,
      key: engine("versions"),
      kind: "single",
      options: options(["one", "version-per-object"], ["more-than-one"], ["none", "version-per-object"]),
    },
    {
      id: "watch-old",
      claims: ["004-39"],
      asks: "run",
      asksConfidence: true,
      key: engine("watch-old"),
      kind: "predict-run",
      options: options(["replayed", "history-is-kept"], ["expired"], ["silent", "gaps-are-silent"]),
    },
    {
      id: "alone",
      claims: ["004-36", "004-37", "004-38"],
      asks: "run",
      asksConfidence: false,
      key: engine("alone"),
      kind: "single",
      options: options(["runs-it", "starts-controllers"], ["finds-endpoints", "manages-endpoints"], ["only-stores"]),
    },
    {
      id: "apply-twice",
      claims: ["003-05"],
      asks: "run",
      asksConfidence: false,
      key: engine("apply-twice"),
      kind: "single",
      options: options(["nothing"], ["changes", "apply-twice-restarts"], ["refused", "conflict-is-a-bad-object"]),
    },
    {
      id: "kubelet-hears",
      claims: ["004-11", "004-13", "004-39"],
      asks: "reason",
      asksConfidence: false,
      key: source("concepts/architecture/control-plane-node-communication/"),
      kind: "single",
      options: options(["called", "starts-controllers"], ["watches"], ["polls", "watch-forgets-at-once"]),
    },
    {
      id: "codes",
      claims: ["002-10", "004-28", "004-33", "004-34", "004-35"],
      asks: "recall",
      asksConfidence: false,
      key: source("reference/using-api/api-concepts/"),
      kind: "match",
      left: ["unauthorized", "forbidden", "invalid", "conflict", "gone"],
      right: ["identity", "may-not", "object", "version", "too-late"],
      pairs: {
        unauthorized: "identity",
        forbidden: "may-not",
        invalid: "object",
        conflict: "version",
        gone: "too-late",
      },
      misconception: "api-server/authorization-authenticates",
    },
    {
      id: "defaults",
      claims: ["004-28"],
      asks: "run",
      asksConfidence: false,
      key: engine("defaults"),
      kind: "single",
      options: options(["as-sent", "stores-what-it-gets"], ["filled-in"], ["refused", "version-is-required"]),
    },
  ],
};
