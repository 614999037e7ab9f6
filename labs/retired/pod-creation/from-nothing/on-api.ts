import { apiRule, ruleFailure } from "../../../checks/objects.ts";
import type { ApiRule, Failure, ObjectReader } from "../../../model/lab.ts";
import { phrase } from "../../../model/phrase.ts";
import { type ApiPod, type ApiPodContainer, appContainerOf } from "./pod.ts";

const POD = { plural: "pods", name: "api", namespace: "shop" };
const SERVICE = { plural: "services", name: "api", namespace: "shop" };
const QUOTA = { plural: "resourcequotas", name: "shop", namespace: "shop" };
const LIMITS = { plural: "limitranges", name: "shop", namespace: "shop" };

/** Versions of this lab's checks that read only API objects. */
export const onApi: Readonly<Record<string, ApiRule>> = {
  ready: apiRule([POD], (read) => {
    const image = podIn(read)
      ?.spec?.containers?.map((container) => container.image)
      .join(", ");
    return containerIn(read) === undefined
      ? ruleFailure("other-program", { image: image ?? phrase("no-such-pod") })
      : undefined;
  }),
  "service-answers": apiRule([POD, SERVICE], (read) => {
    const { selector = {} } = (read(SERVICE) as { readonly spec?: ServiceSpec } | undefined)?.spec ?? {};
    const labels = podIn(read)?.metadata?.labels ?? {};
    const missing = Object.entries(selector).find(([key, value]) => labels[key] !== value);
    if (missing !== undefined) return ruleFailure("wrong-labels/fields", { label: missing.join("=") });
    const port = containerIn(read)?.ports?.find(({ name }) => name === "http")?.containerPort;
    return port === 8080 ? undefined : ruleFailure("port/fields", { port: port ?? phrase("no-port") });
  }),
  environment: apiRule([POD], (read) => checkEnvironment(containerIn(read))),
  cache: apiRule([POD], (read) => {
    const mount = containerIn(read)?.volumeMounts?.find(({ mountPath }) => isCache(mountPath));
    if (mount === undefined) return ruleFailure("not-mounted", { found: phrase("not-mounted") });
    const volume = podIn(read)?.spec?.volumes?.find(({ name }) => name === mount.name);
    return volume?.emptyDir === undefined ? ruleFailure("cache", { found: phrase("other-volume") }) : undefined;
  }),
  // The API server rejects a Pod that exceeds the namespace's limits, so the values only need to be present.
  "within-limits": apiRule([POD, QUOTA, LIMITS], (read) => {
    const { requests = {}, limits = {} } = containerIn(read)?.resources ?? {};
    const missing = ["cpu", "memory"].find((name) => requests[name] === undefined || limits[name] === undefined);
    return missing === undefined ? undefined : ruleFailure("within-limits", { missing });
  }),
};

interface ServiceSpec {
  readonly selector?: Readonly<Record<string, string>>;
}

function podIn(read: ObjectReader): ApiPod | undefined {
  return read(POD) as ApiPod | undefined;
}

function containerIn(read: ObjectReader): ApiPodContainer | undefined {
  return appContainerOf(podIn(read));
}

function isCache(path = ""): boolean {
  return path === "/cache" || path === "/cache/";
}

/**
 * Checks the two variables. A container that takes values from other objects passes, because those are not resolved.
 */
function checkEnvironment(container: ApiPodContainer | undefined): Failure | undefined {
  const { env = [], envFrom = [] } = container ?? {};
  const usesReferences = envFrom.length > 0 || env.some(({ valueFrom }) => valueFrom !== undefined);
  const assignments = env.map(({ name, value }) => `${name}=${value ?? ""}`);
  if (usesReferences || ["GREETING=hello", "COLOUR=green"].every((expected) => assignments.includes(expected)))
    return undefined;
  return ruleFailure("environment", { said: assignments.length > 0 ? assignments : phrase("neither-set") });
}
