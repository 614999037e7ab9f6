// Follows kedacore/keda pkg/scalers/metrics_api_scaler.go; not modeled: other formats than JSON, authentication, servers outside of the cluster.
import { milliValue, parseQuantity } from "../../api/quantity.ts";
import { isSuccess, send, type Sync, errorMessageOf } from "../../control-plane/controllers/library/sync.ts";
import type { ScaledObject, KedaTrigger } from "./kinds.ts";
import { metricsApiKey } from "./scalers.ts";

/** A metric's value, or an error message. */
export type MetricsApiResult = number | string;

/** Fetches the value of each `metrics-api` trigger. */
export function* callApis({ metadata, spec }: ScaledObject): Sync<Readonly<Record<string, MetricsApiResult>>> {
  const results: Record<string, MetricsApiResult> = {};
  for (const trigger of spec.triggers)
    if (trigger.type === "metrics-api")
      results[metricsApiKey(trigger)] = yield* fetchMetric(trigger, metadata.namespace);
  return results;
}

/** Matches `http://SERVICE[.NAMESPACE[.DOMAIN]][:PORT][/PATH]`, and captures all but the domain. */
const URL_PARTS = /^http:\/\/([^./:]+)(?:\.([^./:]+)[^/:]*)?(?::(\d+))?(\/.*)?$/;

/** Calls the Service through the API server's proxy, whose errors take the place of network errors. */
function* fetchMetric({ metadata }: KedaTrigger, namespace: string): Sync<MetricsApiResult> {
  const { url = "", valueLocation = "" } = metadata;
  const [, service, serviceNamespace = namespace, port = "80", path = "/"] = URL_PARTS.exec(url) ?? [];
  if (service === undefined) return `not simulated: ${url}, which is not a Service of this cluster`;
  const proxy = `/api/v1/namespaces/${serviceNamespace}/services/${service}:${port}/proxy${path}`;
  const response = yield* send({ method: "GET", path: proxy });
  return isSuccess(response) ? numberAt(response.body, valueLocation) : errorMessageOf(response);
}

/** Reads the number or quantity string at a dotted path such as `queue.length`. */
function numberAt(body: unknown, location: string): MetricsApiResult {
  let value = typeof body === "string" ? tryParseJson(body) : body;
  for (const key of location.split(".")) {
    const hasKey = typeof value === "object" && value !== null && Object.hasOwn(value, key);
    value = hasKey ? (value as Readonly<Record<string, unknown>>)[key] : undefined;
  }
  if (typeof value === "number") return value;
  const text = typeof value === "string" ? value : "";
  if (text !== "" && typeof parseQuantity(text) === "object") return milliValue(text) / 1000;
  return `valueLocation must point to value of type number or a string representing a Quantity got: '${text}'`;
}

function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}
