// Configures a placeholder container so that it meets the expectations in its Pod's spec. This is not part of
// Kubernetes.
import type { Container, Probe } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import { ANY_IMAGE, type ImageProfile } from "../../../api/image-profile.ts";
import type { ContainerConfig } from "../../container-runtime/cri.ts";
import { portOf } from "../probes/check.ts";

/** The user of the distroless `nonroot` images. */
const NON_ROOT_UID = 65_532;

/** The real image's user is unknown, so a placeholder runs as whichever kind of user the Pod asks for. */
export function placeholderUid({ spec }: Pod, container: Container): number {
  return (container.securityContext?.runAsNonRoot ?? spec.securityContext?.runAsNonRoot) === true ? NON_ROOT_UID : 0;
}

export function placeholderOf(
  { spec, metadata }: Pod,
  container: Container,
  profile: ImageProfile | undefined,
): NonNullable<ContainerConfig["placeholder"]> {
  const probed = probesOf(container).flatMap(({ httpGet, tcpSocket, grpc }) => {
    const action = httpGet ?? tcpSocket ?? grpc;
    return action === undefined ? [] : [portOf(container, action.port)];
  });
  // A probe may ask another container of the Pod.
  const inPod = new Set([...(spec.initContainers ?? []), ...spec.containers].flatMap(declaredPorts));
  const { postStart, preStop } = container.lifecycle ?? {};
  const hooked = [postStart, preStop].flatMap((hook) => (hook?.httpGet ? [portOf(container, hook.httpGet.port)] : []));
  const undeclared = [...probed, ...hooked].filter((port) => port > 0 && !inPod.has(port));
  const ports = profile?.ports ?? declaredPorts(container);
  const isInit = spec.initContainers?.some(({ name }) => name === container.name) === true;
  const isInJob = metadata.ownerReferences?.some(({ kind }) => kind === "Job") === true;
  const isOneOff = isInit || isInJob || (spec.restartPolicy !== "Always" && ports.length + probed.length === 0);
  const runsToCompletion = isOneOff && container.restartPolicy !== "Always";
  // What is said about all images is meant for the servers, not for the steps before them.
  const isMeant = !(runsToCompletion && isInit && profile?.image === ANY_IMAGE);
  return {
    ports,
    probedPorts: undeclared,
    runsToCompletion,
    ...(profile && { profile: isMeant ? profile : { image: ANY_IMAGE } }),
  };
}

export function probesOf({ startupProbe, livenessProbe, readinessProbe }: Container): readonly Probe[] {
  return [startupProbe, livenessProbe, readinessProbe].filter((probe) => probe !== undefined);
}

function declaredPorts({ ports = [] }: Container): readonly number[] {
  return ports.filter(({ protocol = "TCP" }) => protocol === "TCP").map(({ containerPort }) => containerPort);
}
