// Conditions on an application in the namespace default, whose Pods have the label `app: NAME`.
import { objectsIn, type World } from "@workbook/engine";
import { type Fact, phrase } from "../../model/phrase.ts";
import { type Condition, outputOf, valuesAt } from "../goals.ts";
import { podsOf } from "../pod-lines.ts";

const SERVICE_NAME = "kubernetes.io/service-name";

/** The first Pod responds over HTTP on `$PORT` or 8080. Readiness alone does not show that, because `command` may start something else. */
export function serves(reason: string, app: string, pattern: RegExp): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const [pod] = podsOf(world, app);
    if (pod === undefined) return undefined;
    const variable = valuesAt(pod, "spec.containers.*.env.*").find((entry) => valuesAt(entry, "name")[0] === "PORT");
    const [ip] = valuesAt(pod, "status.podIP");
    const [port = 8080] = valuesAt(variable, "value");
    const response = outputOf(world, [`ssh worker-1 curl -sS -m 2 ${String(ip)}:${String(port)}`]);
    return pattern.test(response) ? undefined : phrase("no-response-from-pod", { pod: pod.metadata.name ?? "" });
  };
  return { reason, inWorld };
}

/** The Service leads to this many Pods of the Deployment of the same name, and to no others. */
export function endpoints(reason: string, name: string, count: number): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const pods = objectsIn(world, { plural: "endpointslices", namespace: "default" })
      .filter((slice) => slice.metadata.labels?.[SERVICE_NAME] === name)
      .flatMap((slice) => valuesAt(slice, "endpoints.*"))
      .map((endpoint) => String(valuesAt(endpoint, "targetRef.name")[0] ?? valuesAt(endpoint, "addresses.0")[0]));
    const isRight = pods.length === count && pods.every((pod) => pod.startsWith(`${name}-`));
    if (isRight) return undefined;
    return pods.length > 0 ? pods : phrase("no-endpoints");
  };
  return { reason, inWorld };
}

/**
 * No Service of this type leads to the Pods; without `type`, no externally reachable Service does. Reports the name of
 * the first that does.
 * Addresses are compared, because endpoints written by hand need not name a Pod.
 */
export function unexposed(reason: string, app: string, type?: string): Condition {
  const exposes = (service: unknown): boolean => {
    const [serviceType] = valuesAt(service, "spec.type");
    return type === undefined
      ? serviceType !== "ClusterIP" || valuesAt(service, "spec.externalIPs.*").length > 0
      : serviceType === type;
  };
  const inWorld = (world: World): string | undefined => {
    const addresses = podsOf(world, app).flatMap((pod) => valuesAt(pod, "status.podIP"));
    const slices = objectsIn(world, { plural: "endpointslices" }).filter((slice) =>
      valuesAt(slice, "endpoints.*.addresses.*").some((address) => addresses.includes(address)),
    );
    return objectsIn(world, { plural: "services" })
      .filter(exposes)
      .find(({ metadata: { name, namespace } }) =>
        slices.some(({ metadata }) => metadata.namespace === namespace && metadata.labels?.[SERVICE_NAME] === name),
      )?.metadata.name;
  };
  return { reason, inWorld };
}
