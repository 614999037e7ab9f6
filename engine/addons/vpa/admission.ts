// Follows kubernetes/autoscaler vertical-pod-autoscaler/pkg/admission-controller: config.go with --register-by-url, logic/server.go, resource/pod/patch/resource_updates.go;
// not modeled: the check of new VerticalPodAutoscalers, certificates.
import type { Pod } from "../../api/generated/types.ts";
import { encodeBase64 } from "../../foundations/formats/encoding/base64.ts";
import { matchesLabels, selectorOfObject } from "../../api/selectors/label-selector.ts";
import { type Lister, listerOf } from "../../control-plane/controllers/library/cache.ts";
import { type Controller, listen } from "../../control-plane/controllers/controller.ts";
import type { ControllerState } from "../../control-plane/controllers/library/controller-state.ts";
import { processOf } from "../../control-plane/controllers/library/process-of.ts";
import { DONE } from "../../control-plane/controllers/library/sync.ts";
import type { Effect, Process } from "../../foundations/kernel/process.ts";
import type { Answer, ToHost } from "../../network/stack/exchange.ts";
import { definitionOf } from "../custom-resource.ts";
import { serviceAccountManifests, type Manifest, type CompactRbacRule } from "../install.ts";
import { autoscalers, CHECKPOINT, modeOf, selectorOf, VPA, type VerticalPodAutoscaler, watchTargets } from "./kinds.ts";
import { changesFor } from "./resources.ts";
import { WEBHOOK_HOST } from "./webhook-host.ts";

const COMMON_RULES: readonly CompactRbacRule[] = [
  ["get,list,watch", "", "pods"],
  ["get,list,watch", "apps", "deployments,statefulsets,daemonsets,replicasets"],
  ["get,list,watch,create,update,patch", "autoscaling.k8s.io", "*"],
  ["create,patch,update", "", "events"],
];

export function vpaManifests(): readonly Manifest[] {
  return [
    definitionOf(VPA),
    definitionOf(CHECKPOINT),
    ...serviceAccountManifests("vpa-recommender", [...COMMON_RULES, ["get,list", "metrics.k8s.io", "pods"]]),
    ...serviceAccountManifests("vpa-updater", [
      ...COMMON_RULES,
      ["create", "", "pods/eviction"],
      ["patch", "", "pods/resize"],
    ]),
    ...serviceAccountManifests("vpa-admission-controller", COMMON_RULES),
    {
      apiVersion: "admissionregistration.k8s.io/v1",
      kind: "MutatingWebhookConfiguration",
      metadata: { name: "vpa-webhook-config" },
      webhooks: [
        {
          name: "vpa.k8s.io",
          admissionReviewVersions: ["v1"],
          clientConfig: { url: `https://${WEBHOOK_HOST}` },
          failurePolicy: "Ignore",
          rules: [{ apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: ["pods"] }],
          sideEffects: "None",
          timeoutSeconds: 30,
        },
      ],
    } as Manifest,
  ];
}

/** Only keeps the webhook's caches filled. */
const watcher: Controller<null> = {
  name: "vpa-admission-controller",
  identity: "vpa-admission-controller",
  workers: 1,
  memory: null,
  watches: [listen(autoscalers), ...watchTargets<null>()],
  *sync() {
    return DONE;
  },
};

const watcherProcess = processOf(watcher, watcher.name);

/** The admission webhook that applies a VPA's recommendation to new Pods. */
export const vpaAdmission: Process<unknown, unknown> = {
  ...watcherProcess,
  step: (state, message, moment) => {
    const received = message as ToHost;
    if (received.kind !== "connect") return watcherProcess.step(state, message, moment);
    const answer = reviewPod(received, listerOf((state as ControllerState<null>).informers));
    const effects: readonly Effect[] = [
      { kind: "send", to: moment.from, message: { kind: "connected", id: received.id, answer } },
    ];
    return { state, effects };
  },
};

interface Review {
  readonly request?: { readonly uid?: string; readonly namespace?: string; readonly object?: Pod };
}

function reviewPod({ exchange }: Extract<ToHost, { readonly kind: "connect" }>, lister: Lister): Answer {
  if (exchange.kind !== "http" || exchange.body === undefined) return { kind: "refused" };
  const { request = {} } = JSON.parse(exchange.body) as Review;
  const patch = request.object === undefined ? [] : patchesFor(request.object, request.namespace ?? "", lister);
  const patched = patch.length === 0 ? {} : { patchType: "JSONPatch", patch: encodeBase64(JSON.stringify(patch)) };
  const response = { uid: request.uid ?? "", allowed: true, ...patched };
  const body = JSON.stringify({ apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", response });
  return { kind: "http", status: 200, latencyMillis: 1, body };
}

interface Patch {
  readonly op: "add";
  readonly path: string;
  readonly value: unknown;
}

function patchesFor(pod: Pod, namespace: string, lister: Lister): readonly Patch[] {
  const vpa = lister.list(autoscalers, namespace).find((candidate) => appliesTo(candidate, pod, lister));
  if (vpa === undefined) return [];
  const changes = changesFor(pod, vpa);
  const resources = changes.flatMap(({ index, container, requests, limits }): readonly Patch[] => {
    const path = `/spec/containers/${index}/resources`;
    const updated = { ...container.resources, requests, ...(Object.keys(limits).length === 0 ? {} : { limits }) };
    return [{ op: "add", path, value: updated }];
  });
  const summary = changes
    .map(({ index, descriptions: changed }) => `container ${index}: ${changed.join(", ")}`)
    .join("; ");
  const annotations = {
    ...pod.metadata.annotations,
    vpaObservedContainers: pod.spec.containers.map(({ name }) => name).join(", "),
    ...(summary === "" ? {} : { vpaUpdates: `Pod resources updated by ${vpa.metadata.name}: ${summary}` }),
  };
  return [...resources, { op: "add", path: "/metadata/annotations", value: annotations }];
}

function appliesTo(vpa: VerticalPodAutoscaler, { metadata }: Pod, lister: Lister): boolean {
  const selector = selectorOf(lister, vpa);
  return modeOf(vpa) !== "Off" && selector !== undefined && matchesLabels(selectorOfObject(selector), metadata.labels);
}
