// Which fields each transformer changes: the defaults, and what `configurations` adds. Source: kustomize
// api/internal/konfig/builtinpluginconsts.
import { goQuote } from "../../api/go/quote.ts";
import { commandError } from "../library/failure.ts";
import { fields, rowsAt } from "../library/json.ts";
import { type FieldSpec, mergeFieldSpecs, parseFieldSpecs } from "./field-specs.ts";
import { documentsIn } from "./files.ts";
import { type Gvk, selectedId } from "./resource.ts";

/** The fields that hold the names of one kind of object. */
export interface NameReference {
  readonly target: Gvk;
  readonly specs: readonly FieldSpec[];
}

const SPEC_LISTS = [
  "namePrefix",
  "nameSuffix",
  "namespace",
  "commonLabels",
  "labels",
  "templateLabels",
  "commonAnnotations",
  "varReference",
  "images",
  "replicas",
] as const;

type SpecLists = Readonly<Record<(typeof SPEC_LISTS)[number], readonly FieldSpec[]>>;

export interface FieldConfig extends SpecLists {
  readonly nameReference: readonly NameReference[];
}

function specLists(specsOf: (name: keyof SpecLists) => readonly FieldSpec[]): SpecLists {
  return Object.fromEntries(SPEC_LISTS.map((name) => [name, specsOf(name)])) as SpecLists;
}

export function parseFieldConfig(source: string, path: string): FieldConfig {
  const config = fields(documentsIn(source)[0]);
  const unknown = Object.keys(config).find((key) => ![...SPEC_LISTS, "nameReference"].includes(key));
  if (unknown !== undefined)
    throw commandError(
      `failed to parse transformer config from ${path}: error unmarshaling JSON: while decoding JSON: json: unknown field ${goQuote(unknown)}`,
    );
  return {
    ...specLists((name) => parseFieldSpecs(config[name])),
    nameReference: rowsAt(config, "nameReference").map((row) => ({
      target: selectedId(row),
      specs: parseFieldSpecs(row["fieldSpecs"]),
    })),
  };
}

export function mergeFieldConfigs(config: FieldConfig, added: FieldConfig): FieldConfig {
  if (config === added) return config;
  // Kustomize sorts the specs without a kind last, so one for a kind replaces a general one with the same path.
  const merge = (specs: readonly FieldSpec[]): readonly FieldSpec[] =>
    mergeFieldSpecs(
      [],
      specs.toSorted((one, other) => Number(one.kind === "") - Number(other.kind === "")),
    );
  return {
    ...specLists((name) => merge([...config[name], ...added[name]])),
    nameReference: [...new Set([...config.nameReference, ...added.nameReference])],
  };
}

/** Reads `Kind`, `Kind.version` or `Kind.version.group`, where any part may be empty. */
function gvkOf(text: string): Gvk {
  const [kind, version = "", ...group] = text.split(".");
  return { kind, version, group: group.join(".") };
}

/** Each path for each of the kinds, which spaces separate. */
function existing(kinds: string, ...paths: readonly string[]): readonly FieldSpec[] {
  return kinds.split(" ").flatMap((kind) => paths.map((path) => ({ ...gvkOf(kind), path, create: false })));
}

function created(kinds: string, ...paths: readonly string[]): readonly FieldSpec[] {
  return existing(kinds, ...paths).map((spec) => ({ ...spec, create: true }));
}

const POD_SPECS: Readonly<Record<string, string>> = {
  Pod: "spec",
  PodTemplate: "template/spec",
  CronJob: "spec/jobTemplate/spec/template/spec",
};

function inPodSpec(kinds: string, ...paths: readonly string[]): readonly FieldSpec[] {
  return existing(kinds, ...paths).map((spec) => ({
    ...spec,
    path: `${POD_SPECS[spec.kind] ?? "spec/template/spec"}/${spec.path}`,
  }));
}

function inContainers(...paths: readonly string[]): readonly string[] {
  return paths.flatMap((path) => [`containers/${path}`, `initContainers/${path}`]);
}

function inTemplates(part: "labels" | "annotations"): readonly FieldSpec[] {
  const statefulSet = part === "labels" ? "StatefulSet..apps" : "StatefulSet";
  return [
    ...created("", `metadata/${part}`),
    ...created(
      `ReplicationController.v1 Deployment ReplicaSet DaemonSet ${statefulSet} Job..batch`,
      `spec/template/metadata/${part}`,
    ),
    ...created(
      "CronJob..batch",
      `spec/jobTemplate/metadata/${part}`,
      `spec/jobTemplate/spec/template/metadata/${part}`,
    ),
  ];
}

const TEMPLATE_LABELS = [
  ...inTemplates("labels"),
  ...created("StatefulSet..apps", "spec/volumeClaimTemplates[]/metadata/labels"),
];

const SELECTORS = [
  ...created("Service.v1 ReplicationController.v1", "spec/selector"),
  ...created("Deployment ReplicaSet DaemonSet StatefulSet..apps", "spec/selector/matchLabels"),
  ...existing("Job..batch PodDisruptionBudget..policy", "spec/selector/matchLabels"),
  ...existing("CronJob..batch", "spec/jobTemplate/spec/selector/matchLabels"),
  ...existing(
    "NetworkPolicy..networking.k8s.io",
    ...["spec", "spec/ingress/from", "spec/egress/to"].map((path) => `${path}/podSelector/matchLabels`),
  ),
  ...inPodSpec(
    "Deployment..apps StatefulSet..apps",
    "topologySpreadConstraints/labelSelector/matchLabels",
    ...["podAffinity", "podAntiAffinity"].flatMap((part) => [
      `affinity/${part}/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm/labelSelector/matchLabels`,
      `affinity/${part}/requiredDuringSchedulingIgnoredDuringExecution/labelSelector/matchLabels`,
    ]),
  ),
];

const WORKLOADS = "Deployment DaemonSet StatefulSet Job CronJob";
const DATA_READERS = `Pod.v1 PodTemplate ReplicaSet ${WORKLOADS}`;
const POD_OWNERS = `Pod ReplicationController ${WORKLOADS}`;
const RBAC = "rbac.authorization.k8s.io";
const ADMISSION = "admissionregistration.k8s.io";
const NGINX_ANNOTATION = String.raw`metadata/annotations/nginx.ingress.kubernetes.io\/`;
const SCALE_TARGET = existing("HorizontalPodAutoscaler", "spec/scaleTargetRef/name");

/** By the kind that is referred to. */
const NAME_REFERENCES: Readonly<Record<string, readonly FieldSpec[]>> = {
  Deployment: SCALE_TARGET,
  StatefulSet: SCALE_TARGET,
  ReplicaSet: SCALE_TARGET,
  ReplicationController: SCALE_TARGET,
  "ConfigMap.v1": [
    ...inPodSpec(
      DATA_READERS,
      "volumes/configMap/name",
      "volumes/projected/sources/configMap/name",
      ...inContainers("env/valueFrom/configMapKeyRef/name", "envFrom/configMapRef/name"),
    ),
    ...existing("Node", "spec/configSource/configMap"),
    ...existing("Role ClusterRole", "rules/resourceNames"),
    ...existing("Ingress", `${NGINX_ANNOTATION}fastcgi-params-configmap`),
  ],
  "Secret.v1": [
    ...inPodSpec(
      DATA_READERS,
      "volumes/secret/secretName",
      "volumes/projected/sources/secret/name",
      "imagePullSecrets/name",
      ...inContainers("env/valueFrom/secretKeyRef/name", "envFrom/secretRef/name"),
    ),
    ...existing(
      "Ingress",
      "spec/tls/secretName",
      String.raw`metadata/annotations/ingress.kubernetes.io\/auth-secret`,
      `${NGINX_ANNOTATION}auth-secret`,
      `${NGINX_ANNOTATION}auth-tls-secret`,
    ),
    ...existing("ServiceAccount", "imagePullSecrets/name"),
    ...existing(
      "StorageClass",
      ...["secretName", "adminSecretName", "userSecretName", "secretRef"].map((name) => `parameters/${name}`),
    ),
    ...existing("Role ClusterRole", "rules/resourceNames"),
    ...inPodSpec("Service.v1.serving.knative.dev", "containers/env/valueFrom/secretKeyRef/name"),
    ...existing("PersistentVolume", "spec/azureFile/secretName"),
  ],
  "Service.v1": [
    ...existing("StatefulSet..apps", "spec/serviceName"),
    ...existing(
      "Ingress",
      "spec/rules/http/paths/backend/serviceName",
      "spec/rules/http/paths/backend/service/name",
      "spec/backend/serviceName",
      "spec/defaultBackend/service/name",
    ),
    ...existing("APIService..apiregistration.k8s.io", "spec/service/name"),
    ...existing(
      `ValidatingWebhookConfiguration..${ADMISSION} MutatingWebhookConfiguration..${ADMISSION}`,
      "webhooks/clientConfig/service",
    ),
  ],
  [`Role..${RBAC}`]: existing(`RoleBinding..${RBAC}`, "roleRef/name"),
  [`ClusterRole..${RBAC}`]: existing(`RoleBinding..${RBAC} ClusterRoleBinding..${RBAC}`, "roleRef/name"),
  "ServiceAccount.v1": [
    ...existing(`RoleBinding..${RBAC} ClusterRoleBinding..${RBAC}`, "subjects"),
    ...inPodSpec(POD_OWNERS, "serviceAccountName"),
  ],
  "PersistentVolumeClaim.v1": inPodSpec(POD_OWNERS, "volumes/persistentVolumeClaim/claimName"),
  "PersistentVolume.v1": [
    ...existing("PersistentVolumeClaim", "spec/volumeName"),
    ...existing("ClusterRole", "rules/resourceNames"),
  ],
  "StorageClass.v1.storage.k8s.io": [
    ...existing("PersistentVolume PersistentVolumeClaim", "spec/storageClassName"),
    ...existing("StatefulSet", "spec/volumeClaimTemplates/spec/storageClassName"),
  ],
  "PriorityClass.v1.scheduling.k8s.io": inPodSpec(POD_OWNERS, "priorityClassName"),
  [`ValidatingAdmissionPolicy..${ADMISSION}`]: existing(
    `ValidatingAdmissionPolicyBinding..${ADMISSION}`,
    "spec/policyName",
  ),
};

export const DEFAULT_FIELDS: FieldConfig = {
  namePrefix: existing("", "metadata/name"),
  nameSuffix: existing("", "metadata/name"),
  namespace: [
    ...created("Namespace", "metadata/name"),
    ...created("APIService..apiregistration.k8s.io", "spec/service/namespace"),
    ...existing(
      "CustomResourceDefinition..apiextensions.k8s.io",
      "spec/conversion/webhook/clientConfig/service/namespace",
    ),
  ],
  commonLabels: [...SELECTORS, ...TEMPLATE_LABELS],
  labels: [],
  templateLabels: TEMPLATE_LABELS,
  commonAnnotations: inTemplates("annotations"),
  varReference: [
    ...inPodSpec(
      `Pod ReplicaSet ${WORKLOADS}`,
      ...inContainers("args", "command", "env/value", "volumeMounts/mountPath"),
    ),
    ...inPodSpec("Pod ReplicaSet Deployment DaemonSet Job", "volumes/nfs/server"),
    ...existing("CronJob", "spec/jobTemplate/spec/template/volumes/nfs/server"),
    ...existing("Deployment", "spec/template/metadata/annotations"),
    ...existing("Ingress", "spec/rules/host", "spec/tls/hosts", "spec/tls/secretName"),
    ...existing("Service", "spec/ports/port", "spec/ports/targetPort"),
    ...existing("StatefulSet", "spec/volumeClaimTemplates/spec/nfs/server"),
    ...existing("PersistentVolume", "spec/nfs/server"),
    ...existing("", "metadata/labels", "metadata/annotations"),
  ],
  images: ["spec", "spec/template/spec"].flatMap((spec) =>
    created("", `${spec}/containers[]/image`, `${spec}/initContainers[]/image`, `${spec}/volumes[]/image/reference`),
  ),
  replicas: created("Deployment StatefulSet ReplicaSet ReplicationController", "spec/replicas"),
  nameReference: Object.entries(NAME_REFERENCES).map(([kind, specs]) => ({ target: gvkOf(kind), specs })),
};
