// Follows kubernetes/autoscaler vertical-pod-autoscaler/pkg: admission-controller/resource/pod/patch/resource_updates.go, utils/vpa/limit_and_request_scaling.go.
import type { Draft } from "../../api/object.ts";
import type { Container, Pod } from "../../api/generated/stored.ts";
import { milliValue } from "../../api/quantity.ts";
import { policyOf, type VerticalPodAutoscaler } from "./kinds.ts";

type Amounts = Readonly<Record<string, string>>;

/** A container's resources after a recommendation is applied. */
export interface ContainerResourceChange {
  readonly index: number;
  readonly container: Container;
  readonly requests: Amounts;
  readonly limits: Amounts;
  /** The changed values, such as `cpu request` and `memory limit`. */
  readonly descriptions: readonly string[];
}

/** Applies the recommendation to each container. Limits keep their ratio to requests. */
export function changesFor(pod: Draft<Pod>, vpa: VerticalPodAutoscaler): readonly ContainerResourceChange[] {
  const recommendations = vpa.status?.recommendation?.containerRecommendations ?? [];
  return pod.spec.containers.flatMap((container, index): readonly ContainerResourceChange[] => {
    const recommendation = recommendations.find(({ containerName }) => containerName === container.name);
    const policy = policyOf(vpa, container.name);
    if (recommendation === undefined || policy.mode === "Off") return [];
    const { requests = {}, limits = {} } = container.resources ?? {};
    const newLimits: Record<string, string> = { ...limits };
    const descriptions = Object.keys(recommendation.target).map((name) => `${name} request`);
    if (policy.controlledValues !== "RequestsOnly") {
      for (const [name, value] of Object.entries(recommendation.target)) {
        const scaled = scaledLimit(name, { limit: limits[name], request: requests[name] ?? limits[name], value });
        if (scaled === undefined) continue;
        newLimits[name] = scaled;
        descriptions.push(`${name} limit`);
      }
    }
    return [{ index, container, requests: { ...requests, ...recommendation.target }, limits: newLimits, descriptions }];
  });
}

/** Scales the limit in proportion to the new request, `value`. */
function scaledLimit(
  name: string,
  old: { readonly limit: string | undefined; readonly request: string | undefined; readonly value: string },
): string | undefined {
  if (old.limit === undefined || old.request === undefined) return undefined;
  const milli = Math.trunc((milliValue(old.limit) * milliValue(old.value)) / milliValue(old.request));
  return name === "cpu" ? `${milli}m` : String(Math.trunc(milli / 1000));
}
