// Serves external metrics to HPAs, like kubernetes-sigs/prometheus-adapter. The values come from the namespace's
// ConfigMap `external-metrics` instead of Prometheus. Not modeled: metric labels.
import { listerOf } from "../../control-plane/controllers/library/cache.ts";
import { type Controller, listen } from "../../control-plane/controllers/controller.ts";
import { processOf } from "../../control-plane/controllers/library/process-of.ts";
import { DONE, type Sync } from "../../control-plane/controllers/library/sync.ts";
import { configMaps } from "../../control-plane/controllers/library/watched.ts";
import type { Process } from "../../foundations/kernel/process.ts";
import { externalMetricsApiService, withExternalMetrics } from "../external-metrics.ts";
import { serviceAccountManifests, type Manifest } from "../install.ts";

const NAME = "metrics-adapter";
const CONFIG_MAP_NAME = "external-metrics";

export function adapterManifests(): readonly Manifest[] {
  return [
    ...serviceAccountManifests(NAME, [["get,list,watch", "", "configmaps"]]),
    externalMetricsApiService(NAME, "monitoring"),
  ];
}

const listener: Controller<null> = {
  name: NAME,
  identity: NAME,
  workers: 1,
  memory: null,
  watches: [listen(configMaps)],
  sync: function* nothing(): Sync {
    return DONE;
  },
};

/** Serves each key of the ConfigMap, such as `queue_length`, as a metric. */
export const metricsAdapter: Process<unknown, unknown> = withExternalMetrics(
  processOf(listener, NAME),
  ({ namespace, metricName }, state) => {
    const value = listerOf(state.informers).get(configMaps, `${namespace}/${CONFIG_MAP_NAME}`)?.data?.[metricName];
    return value === undefined ? `no matching metrics found for ${metricName}` : Number(value);
  },
);
