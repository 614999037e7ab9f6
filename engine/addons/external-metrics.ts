import type { ApiRequest, ApiResponse, ToServer } from "../api/wire.ts";
import type { ControllerState } from "../control-plane/controllers/library/controller-state.ts";
import { printDate } from "../control-plane/controllers/library/dates.ts";
import type { Process } from "../foundations/kernel/process.ts";
import { apiServiceOf, type Manifest, WITHOUT_PODS } from "./install.ts";

const API = { group: "external.metrics.k8s.io", version: "v1beta1" } as const;

/**
 * An HPA's query, from a URL such as
 * `/apis/external.metrics.k8s.io/v1beta1/namespaces/default/queue_length?labelSelector=queue=mail`.
 */
export interface MetricQuery {
  readonly namespace: string;
  readonly metricName: string;
  readonly selector: string;
}

/**
 * The APIService that routes external metrics to a Service. The API server looks for a process with the Service's name.
 */
export function externalMetricsApiService(name: string, namespace: string): Manifest {
  return apiServiceOf(API, { name, namespace }, WITHOUT_PODS);
}

/**
 * Wraps a controller so that it also serves external metrics. `read` returns the metric's value, or an error message.
 */
export function withExternalMetrics<Memory>(
  operator: Process<unknown, unknown>,
  read: (metricQuery: MetricQuery, state: ControllerState<Memory>, date: number) => string | number,
): Process<unknown, unknown> {
  return {
    ...operator,
    step: (state, message, moment) => {
      const { kind, id, request } = message as Partial<Extract<ToServer, { readonly kind: "request" }>>;
      if (kind !== "request" || request === undefined) return operator.step(state, message, moment);
      const date = moment.epochMillis + moment.now;
      const metricQuery = parseMetricQuery(request);
      const response = metricResponse(
        metricQuery.metricName,
        read(metricQuery, state as ControllerState<Memory>, date),
        date,
      );
      return { state, effects: [{ kind: "send", to: moment.from, message: { kind: "response", id, response } }] };
    },
  };
}

function parseMetricQuery({ path, query }: ApiRequest): MetricQuery {
  const [namespace = "", metricName = ""] = path.split("/").slice(5);
  return { namespace, metricName, selector: query?.["labelSelector"] ?? "" };
}

function metricResponse(metricName: string, value: string | number, date: number): ApiResponse {
  if (typeof value === "string") {
    const body = { kind: "Status", apiVersion: "v1", metadata: {}, status: "Failure", message: value, code: 500 };
    return { code: 500, body };
  }
  const item = { metricName, metricLabels: null, timestamp: printDate(date), value: String(value) };
  const apiVersion = `${API.group}/${API.version}`;
  return { code: 200, body: { kind: "ExternalMetricValueList", apiVersion, metadata: {}, items: [item] } };
}
