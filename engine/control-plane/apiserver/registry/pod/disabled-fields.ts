// Silently drops the fields of disabled feature gates. Each function's comment names its gate.
// Follows kubernetes v1.36 pkg/api/pod/util.go dropDisabledFields.
import type * as api from "../../../../api/generated/types.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { withField } from "../copy-on-write.ts";
import type { Container, PodSpec } from "./scope.ts";

/** GenericWorkload. */
export function withoutGroup(spec: PodSpec): PodSpec {
  return withField(spec, "schedulingGroup", undefined);
}

/** ContainerStopSignals. */
export function withoutStopSignal(container: Container): Container {
  const { lifecycle } = container;
  if (lifecycle?.stopSignal === undefined) return container;
  const rest = withField(lifecycle, "stopSignal", undefined);
  return withField(container, "lifecycle", Object.keys(rest).length === 0 ? undefined : rest);
}

/** ClusterTrustBundleProjection, PodCertificateRequest. */
export function withoutCertificates(projection: Decoded<api.VolumeProjection>): Decoded<api.VolumeProjection> {
  return withField(withField(projection, "clusterTrustBundle", undefined), "podCertificate", undefined);
}
