// Fields that the API accepts and that no simulated component acts on.

/**
 * A path has a dot between field names and passes through lists. A last part with `*` matches the beginning of a key, and `=value` only that value.
 * With a kind of "Pod", the path starts at a Pod spec, also in a template; with "Container", at each of its containers.
 */
export interface UnsimulatedField {
  readonly kinds: string;
  readonly paths: readonly string[];
  /** The annotations that are simulated after all, as `KEY=VALUE`. */
  readonly except?: RegExp;
  /** What happens instead, if there is more to say than that the field has no effect. */
  readonly instead?: string;
}

const PROFILES = ["seLinuxOptions", "appArmorProfile.type=Localhost"].map((path) => `securityContext.${path}`);
const NETWORK_STORAGE =
  "nfs iscsi fc cephfs rbd glusterfs awsElasticBlockStore gcePersistentDisk azureDisk azureFile".split(" ");

export const UNSIMULATED_FIELDS: readonly UnsimulatedField[] = [
  { kinds: "Pod", paths: [...PROFILES, "securityContext.sysctls", "resourceClaims"] },
  { kinds: "Container", paths: [...PROFILES, "securityContext.procMount=Unmasked", "volumeDevices"] },
  {
    kinds: "Container",
    paths: ["HostToContainer", "Bidirectional"].map((mode) => `volumeMounts.mountPropagation=${mode}`),
  },
  { kinds: "Service", paths: ["spec.loadBalancerIP"] },
  {
    kinds: "Service",
    paths: ["metadata.annotations.external-dns.*"],
    except: /^external-dns\.alpha\.kubernetes\.io\/(?:hostname=|ttl=|target=\d+(?:\.\d+){3}$)/,
    instead: "ExternalDNS reads hostname, ttl and one IPv4 target, with the prefix external-dns.alpha.kubernetes.io",
  },
  {
    kinds: "Ingress",
    paths: [
      "nginx.ingress.kubernetes.io/*",
      "ingress.kubernetes.io/*",
      "traefik.ingress.kubernetes.io/*",
      "kubernetes.io/ingress.class*",
    ].map((key) => `metadata.annotations.${key}`),
    instead: "the Ingress controller follows only the spec",
  },
  {
    kinds: "Ingress",
    paths: ["spec.defaultBackend.resource", "spec.rules.http.paths.backend.resource"],
    instead: "requests get a 503 response",
  },
  {
    kinds: "HTTPRoute",
    paths: ["spec.rules.timeouts", "spec.rules.backendRefs.filters", "spec.rules.filters.requestRedirect.path"],
  },
  {
    kinds: "HTTPRoute",
    paths: [
      "cors",
      "extensionRef",
      "requestHeaderModifier",
      "requestMirror",
      "responseHeaderModifier",
      "urlRewrite",
    ].map((filter) => `spec.rules.filters.${filter}`),
    instead: "the rule works without this filter",
  },
  {
    kinds: "HTTPRoute",
    paths: ["path", "headers", "queryParams"].map((part) => `spec.rules.matches.${part}.type=RegularExpression`),
    instead: "no request is matched against the expression",
  },
  { kinds: "PersistentVolumeClaim", paths: ["spec.dataSource"], instead: "the volume starts empty" },
  { kinds: "PersistentVolumeClaim PersistentVolume", paths: ["spec.volumeAttributesClassName"] },
  { kinds: "PersistentVolume", paths: ["spec.mountOptions"] },
  {
    kinds: "PersistentVolume",
    paths: NETWORK_STORAGE.map((type) => `spec.${type}`),
    instead: "each node uses a local directory of its own",
  },
  { kinds: "StorageClass", paths: ["mountOptions"] },
  {
    kinds: "CustomResourceDefinition",
    paths: ["spec.conversion.strategy=Webhook"],
    instead: "a conversion changes only apiVersion",
  },
  {
    kinds: "ValidatingAdmissionPolicy",
    paths: ["spec.auditAnnotations"],
    instead: "nothing is added to the audit log",
  },
  {
    kinds: "ValidatingAdmissionPolicyBinding",
    paths: ["spec.validationActions=Audit"],
    instead: "nothing is added to the audit log",
  },
  {
    kinds: "HelmRelease HelmRepository OCIRepository",
    paths: ["spec"],
    instead: "Flux reconciles only GitRepositories and Kustomizations",
  },
  { kinds: "PriorityLevelConfiguration", paths: ["spec.limited"], instead: "no request is queued or rejected" },
];
