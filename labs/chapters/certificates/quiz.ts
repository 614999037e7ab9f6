import { inForms } from "../../model/item.ts";
import type { Item, Quiz } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("certificates");

const REQUIREMENTS = "https://kubernetes.io/docs/setup/best-practices/certificates/";
const PROBES = "https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/";

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `certificates-${experiment}` };
}

/** The quiz of chapter 14. Keys from the engine are computed again by `workbook verify`. */
export const certificatesQuiz: Quiz = {
  chapter: "certificates",
  items: [
    {
      id: "authorities",
      claims: ["001-60"],
      asks: "run",
      asksConfidence: true,
      key: engine("authorities"),
      kind: "number",
      unit: "count",
      right: 3,
      tolerance: 0,
      beliefs: [
        { value: 1, misconception: "certificates/one-authority" },
        { value: 5, misconception: "certificates/one-for-all" },
      ],
    },
    inForms({ id: "signer", claims: ["001-61", "001-62"], asks: "run", asksConfidence: false, key: engine("signer") }, [
      {
        facts: { name: "apiserver-etcd-client" },
        question: {
          kind: "single",
          options: options(["kubernetes", "one-authority"], ["etcd-ca"], ["front-proxy-ca", "one-for-all"]),
        },
      },
      {
        facts: { name: "apiserver-kubelet-client" },
        question: {
          kind: "single",
          options: options(["kubernetes"], ["etcd-ca", "one-for-all"], ["front-proxy-ca", "one-for-all"]),
        },
      },
    ]),
    {
      id: "between-servers",
      claims: ["001-63"],
      asks: "reason",
      asksConfidence: true,
      key: { from: "source", url: REQUIREMENTS },
      kind: "single",
      options: options(["pair", "servers-talk"], ["none"], ["front-proxy", "servers-talk"]),
    },
    {
      id: "kubelet-name",
      claims: ["001-64"],
      asks: "run",
      asksConfidence: false,
      key: engine("kubelet-name"),
      kind: "single",
      options: options(["node"], ["admin", "everybody-is-admin"], ["account", "kubelet-has-an-account"]),
    },
    {
      id: "probe",
      claims: ["001-65"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: PROBES },
      kind: "single",
      options: options(["cluster", "node-trusts-pod"], ["public", "node-trusts-pod"], ["any"]),
    },
    {
      id: "in-a-pod",
      claims: ["001-65"],
      asks: "run",
      asksConfidence: false,
      key: engine("in-a-pod"),
      kind: "predict-run",
      options: options(["certificate", "node-trusts-pod"], ["token"], ["kubeconfig", "everybody-is-admin"]),
    },
    inForms({ id: "whose-fault", claims: ["001-64"], asks: "run", asksConfidence: true, key: engine("whose-fault") }, [
      {
        facts: { name: "admin.conf" },
        question: {
          kind: "predict-output",
          options: options(["x509", "one-for-all"], ["login"], ["forbidden", "everybody-is-admin"]),
        },
      },
      {
        facts: { name: "apiserver" },
        question: {
          kind: "predict-output",
          options: options(["x509"], ["login", "one-for-all"], ["forbidden", "everybody-is-admin"]),
        },
      },
    ]),
    {
      id: "scheduler-state",
      claims: ["001-64"],
      asks: "run",
      asksConfidence: true,
      key: engine("scheduler-state"),
      kind: "predict-run",
      options: options(["running"], ["crashes", "expired-means-dead"], ["works", "files-are-enough"]),
    },
    {
      id: "still-old",
      claims: ["001-60"],
      asks: "run",
      asksConfidence: true,
      key: engine("still-old"),
      kind: "predict-run",
      options: options(["reads", "files-are-enough"], ["keeps"], ["dies", "expired-means-dead"]),
    },
    {
      id: "deleted-pod",
      claims: ["001-60"],
      asks: "run",
      asksConfidence: false,
      key: engine("deleted-pod"),
      kind: "predict-run",
      options: options(["restarted", "deleting-restarts"], ["gone", "deleting-restarts"], ["same"]),
    },
    {
      id: "new-address",
      claims: ["001-60"],
      asks: "run",
      asksConfidence: false,
      key: engine("new-address"),
      kind: "single",
      options: options(["renew", "renewing-repairs"], ["restart", "files-are-enough"], ["again"]),
    },
    {
      id: "kubelet-renewal",
      claims: ["001-64"],
      asks: "run",
      asksConfidence: false,
      key: engine("kubelet-renewal"),
      kind: "single",
      options: options(["kubeadm", "renew-all-is-all"], ["nobody", "token-stays"], ["itself"]),
    },
    {
      id: "token-deleted",
      claims: ["001-64"],
      asks: "run",
      asksConfidence: false,
      key: engine("token-deleted"),
      kind: "predict-run",
      options: options(["goes", "token-stays"], ["asks", "node-before-certificate"], ["stays"]),
    },
    {
      id: "service-account-key",
      claims: ["001-60"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: REQUIREMENTS },
      kind: "single",
      options: options(["tokens"], ["serving", "one-for-all"], ["pods", "node-trusts-pod"]),
    },
  ],
};
