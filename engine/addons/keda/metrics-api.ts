// After kedacore/keda pkg/scalers/metrics_api_scaler.go; not modelled: other formats than JSON, authentication, servers outside of the cluster.
import { milliValue, parseQuantity } from "../../api/quantity.ts";
import { isSuccess, send, type Sync, whyRefused } from "../../controllers/sync.ts";
import type { ScaledObject, Trigger } from "./kinds.ts";
import { answerKey } from "./scalers.ts";

/** What an API answered: a number, or why there is none. */
export type ApiAnswer = number | string;

/** Asks the APIs that the object's triggers name. */
export function* callApis({ metadata, spec }: ScaledObject): Sync<Readonly<Record<string, ApiAnswer>>> {
  const answers: Record<string, ApiAnswer> = {};
  for (const trigger of spec.triggers)
    if (trigger.type === "metrics-api") answers[answerKey(trigger)] = yield* ask(trigger, metadata.namespace ?? "");
  return answers;
}

const URL_PARTS = /^http:\/\/([^./:]+)(?:\.([^./:]+)[^/:]*)?(?::(\d+))?(\/.*)?$/;

/** Services of the cluster are reached through the API server's own proxy; its refusal stands for the one of the network. */
function* ask({ metadata }: Trigger, namespace: string): Sync<ApiAnswer> {
  const { url = "", valueLocation = "" } = metadata;
  const [, service, place = namespace, port = "80", path = "/"] = URL_PARTS.exec(url) ?? [];
  if (service === undefined) return `not simulated: ${url}, which is not a Service of this cluster`;
  const proxy = `/api/v1/namespaces/${place}/services/${service}:${port}/proxy${path}`;
  const response = yield* send({ method: "GET", path: proxy });
  return isSuccess(response) ? numberAt(response.body, valueLocation) : whyRefused(response);
}

/** `queue.length` in an answer; texts that are quantities count. */
function numberAt(body: unknown, location: string): ApiAnswer {
  let value = typeof body === "string" ? parsed(body) : body;
  for (const key of location.split(".")) {
    const has = typeof value === "object" && value !== null && Object.hasOwn(value, key);
    value = has ? (value as Readonly<Record<string, unknown>>)[key] : undefined;
  }
  if (typeof value === "number") return value;
  const text = typeof value === "string" ? value : "";
  if (text !== "" && typeof parseQuantity(text) === "object") return milliValue(text) / 1000;
  return `valueLocation must point to value of type number or a string representing a Quantity got: '${text}'`;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}
