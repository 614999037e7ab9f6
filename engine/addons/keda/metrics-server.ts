// Follows an earlier version of kedacore/keda pkg/provider/provider.go. KEDA's operator and metrics server, which are
// two Deployments upstream, are one process here.
import { listerOf } from "../../control-plane/controllers/library/cache.ts";
import { processOf } from "../../control-plane/controllers/library/process-of.ts";
import type { Process } from "../../foundations/kernel/process.ts";
import { get } from "../../foundations/kernel/sorted-map.ts";
import { definitionOf } from "../custom-resource.ts";
import { externalMetricsApiService, withExternalMetrics } from "../external-metrics.ts";
import { serviceAccountManifests, type Manifest } from "../install.ts";
import { OWNER_LABEL, SCALED_OBJECT, scaledObjects } from "./kinds.ts";
import { type MetricsApiCache, kedaOperator } from "./operator.ts";
import { metricNameOf, readTrigger } from "./scalers.ts";

/** The process is named after the Service to which the API server hands the requests on. */
const SERVICE = "keda-operator-metrics-apiserver";

export function kedaManifests(): readonly Manifest[] {
  return [
    definitionOf(SCALED_OBJECT),
    ...serviceAccountManifests("keda-operator", [
      ["get,list,watch,patch,update", "keda.sh", "scaledobjects,scaledobjects/status"],
      ["get,list,watch", "", "pods,services"],
      ["get", "", "services/proxy"],
      ["create,patch,update", "", "events"],
      ["get,update,patch", "apps", "deployments/scale,statefulsets/scale,replicasets/scale"],
      ["get,list,watch,create,update,patch,delete", "autoscaling", "horizontalpodautoscalers"],
    ]),
    externalMetricsApiService(SERVICE, "keda"),
  ];
}

/**
 * The operator, which also serves its triggers' values to HPAs, for example `s0-workload-default` with the selector
 * `scaledobject.keda.sh/name=web`.
 */
export const keda: Process<unknown, unknown> = withExternalMetrics<MetricsApiCache>(
  processOf(kedaOperator, SERVICE),
  ({ namespace, metricName, selector }, state, date) => {
    const [, name = ""] = selector.split(`${OWNER_LABEL}=`);
    const lister = listerOf(state.informers);
    const object = lister.get(scaledObjects, `${namespace}/${name}`);
    const answers = get(state.memory, `${namespace}/${name}`) ?? {};
    const trigger = object?.spec.triggers.find(
      (candidate, index) => metricNameOf(candidate, index, namespace) === metricName,
    );
    const reading = trigger === undefined ? undefined : readTrigger(trigger, { lister, namespace, date, answers });
    return typeof reading === "object" ? reading.value : (reading ?? `no matching metrics found for ${metricName}`);
  },
);
