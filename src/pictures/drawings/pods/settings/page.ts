// Reads a page in its ConfigMap, the mounts that should bring it to the server, and what is served.
import type { Api, Stored, World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun } from "../../contract.ts";
import { findObject } from "../../reading/lookup.ts";
import { firstLineOf } from "../../sketch/commands.ts";
import { isReady, lastingPodsOf, pageServedBy, type PodAppearance, podState } from "../../sketch/pods.ts";

export type PageOptions = NonNullable<PictureOptions["settings"]["page"]>;

export interface PageFacts {
  readonly hasPod: boolean;
  /** Undefined if the Pod is ready. */
  readonly unreadyPod: PodAppearance | undefined;
  readonly image: string;
  readonly stored: string;
  readonly served: string;
  /** Whether the served directory has the ConfigMap. */
  readonly isMounted: boolean;
  /** A mount with `subPath` gets no updates. */
  readonly hasSubPath: boolean;
  /** The ConfigMap or volume that the served directory has instead. */
  readonly otherSource: string | undefined;
  /** Where the ConfigMap is mounted instead. */
  readonly otherPath: string | undefined;
}

export function readPage(run: PictureRun, app: string, { configMap, key, directory }: PageOptions): PageFacts {
  const { world } = run;
  const [pod] = lastingPodsOf(world, app);
  const { image = "", volumeMounts = [] }: Partial<Api.Container> = pod?.spec.containers[0] ?? {};
  const hasConfigMap = (mount: Api.VolumeMount): boolean => configMapsIn(pod, mount).includes(configMap);
  const serving = volumeMounts.find(({ mountPath }) =>
    `${directory}/${key}/`.startsWith(mountPath.replace(/\/?$/, "/")),
  );
  const isMounted = serving !== undefined && hasConfigMap(serving);
  return {
    hasPod: pod !== undefined,
    unreadyPod: isReady(pod) ? undefined : podState(run, pod),
    image,
    stored: storedPage(world, configMap, key),
    served: pageServedBy(world, pod),
    isMounted,
    hasSubPath: isMounted && serving.subPath !== undefined,
    otherSource: serving && !isMounted ? (configMapsIn(pod, serving)[0] ?? serving.name) : undefined,
    otherPath: isMounted ? undefined : volumeMounts.find(hasConfigMap)?.mountPath,
  };
}

function storedPage(world: World, configMap: string, key: string): string {
  return firstLineOf(findObject(world, "configmaps", configMap, "default")?.data?.[key] ?? "");
}

function configMapsIn(pod: Stored.Pod | undefined, mount: Api.VolumeMount): readonly string[] {
  const volume = pod?.spec.volumes?.find(({ name }) => name === mount.name);
  return [volume, ...(volume?.projected?.sources ?? [])].flatMap((source) => source?.configMap?.name ?? []);
}
