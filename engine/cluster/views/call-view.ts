// Which tier of an application calls which. It is read from the Pods' configuration, so a call that never succeeds is found too.
// A call is drawn as broken while its Service has no ready endpoint, which says nothing about policies or DNS.
import type { ConfigMap, Pod } from "../../api/generated/stored.ts";
import { objectAt } from "../queries/objects.ts";
import type { World } from "../world.ts";
import type { ServiceView } from "./view.ts";

/** The Pods of one Service are configured to call another. Both are given as `namespace/name`. */
export interface CallView {
  readonly from: string;
  readonly to: string;
}

type Setting = readonly [name: string, value: string];

const HOST_SETTING = /(?:HOST|ADDR|ADDRESS|SERVER|UPSTREAM)$/;
const HOST_IN_URL = /:\/\/(?:[^\s/@]*@)?([\w.-]+)/g;
const SERVICE_HOST = /^([\w-]+)(?:\.([\w-]+)(?:\.svc(?:\.cluster\.local\.?)?)?)?(?::\d+)?$/;

export function callsIn(world: World, services: readonly ServiceView[]): readonly CallView[] {
  const keys = new Set(services.map(({ namespace, name }) => `${namespace}/${name}`));
  return services.flatMap(({ namespace, name, endpoints }) => {
    const from = `${namespace}/${name}`;
    const pod = objectAt(world, { plural: "pods", namespace, name: endpoints[0]?.pod ?? "" }) as Pod | undefined;
    if (pod === undefined) return [];
    const called = settingsOf(world, pod)
      .flatMap(hostsIn)
      .map((host) => {
        const [, service = "", serviceNamespace = namespace] = SERVICE_HOST.exec(host) ?? [];
        return `${serviceNamespace}/${service}`;
      });
    return [...new Set(called)].filter((to) => to !== from && keys.has(to)).map((to) => ({ from, to }));
  });
}

function hostsIn([name, value]: Setting): readonly string[] {
  const hosts = [...value.matchAll(HOST_IN_URL)].map(([, host = ""]) => host);
  return HOST_SETTING.test(name) ? [value, ...hosts] : hosts;
}

/** The Pod's variables and mounted ConfigMaps. */
function settingsOf(world: World, { metadata: { namespace }, spec }: Pod): readonly Setting[] {
  const dataOf = (name = ""): Readonly<Record<string, string>> =>
    (objectAt(world, { plural: "configmaps", namespace, name }) as ConfigMap | undefined)?.data ?? {};
  const variables = spec.containers
    .flatMap(({ env = [] }) => env)
    .map(({ name, value, valueFrom }): Setting => {
      const reference = valueFrom?.configMapKeyRef;
      return [name, (reference === undefined ? value : dataOf(reference.name)[reference.key]) ?? ""];
    });
  const configMaps = [
    ...spec.containers.flatMap(({ envFrom = [] }) => envFrom).map(({ configMapRef }) => configMapRef?.name),
    ...(spec.volumes ?? []).map(({ configMap }) => configMap?.name),
  ];
  return [...variables, ...configMaps.flatMap((name) => Object.entries(dataOf(name)))];
}
