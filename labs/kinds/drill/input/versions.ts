// Recognizes the API versions that Kubernetes has removed.
import { fieldAt, isFields, type Manifest, without } from "../manifest.ts";
import { type DrillSentence, sentence } from "../text/catalog.ts";

type Removal = readonly [release: string, versions: RegExp, kinds: RegExp, current?: string];

/** The first row that fits applies. `$1` is the group. Source: the Deprecated API Migration Guide of Kubernetes. */
const REMOVALS: readonly Removal[] = [
  ["v1.16", /^extensions\/v1beta1$/, /^NetworkPolicy$/, "networking.k8s.io/v1"],
  ["v1.16", /^(?:extensions|apps)\/v1beta[12]$/, /^(?:Deployment|\w+Set)$/, "apps/v1"],
  ["v1.22", /^(?:extensions|networking\.k8s\.io)\/v1beta1$/, /^Ingress(?:Class)?$/, "networking.k8s.io/v1"],
  ["v1.22", /^((?:apiextensions|apiregistration|rbac\.authorization)\.k8s\.io)\/v1beta1$/, /./, "$1/v1"],
  [
    "v1.22",
    /^(\w+\.k8s\.io)\/v1beta1$/,
    /WebhookConfiguration$|^(?:PriorityClass|StorageClass|CSIDriver|CSINode|VolumeAttachment|Lease|CertificateSigningRequest)$/,
    "$1/v1",
  ],
  ["v1.25", /^(?:extensions|policy)\/v1beta1$/, /^PodSecurityPolicy$/],
  ["v1.25", /^(batch|policy|(?:discovery|events|node)\.k8s\.io)\/v1beta1$/, /./, "$1/v1"],
  ["v1.25", /^autoscaling\/v2beta1$/, /./, "autoscaling/v2"],
  ["v1.26", /^autoscaling\/v2beta2$/, /./, "autoscaling/v2"],
  ["v1.26", /^(flowcontrol\.apiserver\.k8s\.io)\/v1beta1$/, /./, "$1/v1"],
  ["v1.27", /^(storage\.k8s\.io)\/v1beta1$/, /^CSIStorageCapacity$/, "$1/v1"],
  ["v1.29", /^(flowcontrol\.apiserver\.k8s\.io)\/v1beta2$/, /./, "$1/v1"],
  ["v1.32", /^(flowcontrol\.apiserver\.k8s\.io)\/v1beta3$/, /./, "$1/v1"],
];

/** Says that the version in which the object was written no longer exists, if so. */
export function removalOf({
  object: { apiVersion, kind },
  writtenVersion: version = apiVersion,
}: Manifest): DrillSentence | undefined {
  const removal = REMOVALS.find(([, versions, kinds]) => versions.test(version) && kinds.test(kind));
  if (removal === undefined) return undefined;
  const [release, versions, , current] = removal;
  if (current === undefined) return sentence("removedKind", { release, kind });
  return sentence("removedVersion", { release, version, kind, current: version.replace(versions, current) });
}

/** Converts an autoscaler or a budget, so that the drills of its workload can still run. */
export function inCurrentVersion(manifest: Manifest): Manifest {
  const { kind, spec, apiVersion: writtenVersion } = manifest.object;
  const apiVersion = removalOf(manifest)?.facts?.["current"];
  const isConverted = kind === "HorizontalPodAutoscaler" || kind === "PodDisruptionBudget";
  if (!isConverted || typeof apiVersion !== "string" || !isFields(spec)) return manifest;
  // The drill reads no metrics, whose form has changed. An empty selector used to select no Pod, and now selects all.
  const isSelecting = ["matchLabels", "matchExpressions"].some(
    (field) => Object.keys(fieldAt(spec, "selector", field) ?? {}).length > 0,
  );
  const kept = without(spec, isSelecting ? [] : ["metrics", "selector"]);
  return { ...manifest, writtenVersion, object: { ...manifest.object, apiVersion, spec: kept } };
}
