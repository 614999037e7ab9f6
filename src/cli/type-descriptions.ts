/** Our own descriptions of the types that the packages of `field-descriptions.ts` do not describe. */
export const typeDescriptions: Readonly<Record<string, string>> = {
  "io.k8s.apimachinery.pkg.api.resource.Quantity":
    "An amount of a resource: a number with an optional suffix. The suffixes m, k, M, G, T, P and E are powers of 1000, and Ki, Mi, Gi, Ti, Pi and Ei are powers of 1024. The API server stores a form without a fraction, so 0.5 becomes 500m and 1.5Gi becomes 1536Mi.",
  "io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime": "A timestamp in RFC 3339 format, with microseconds.",
  "io.k8s.apimachinery.pkg.apis.meta.v1.Time": "A timestamp in RFC 3339 format, such as 2026-01-31T12:00:00Z.",
  "io.k8s.apimachinery.pkg.util.intstr.IntOrString":
    "Either an integer or a string, such as a port's number or its name, or a count or a percentage.",
  "io.k8s.api.resource.v1.ResourceClaim":
    "A request for devices, such as GPUs, that Pods can refer to. Its status records which devices were allocated.",
};
