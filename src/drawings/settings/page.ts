// The way of a page from a ConfigMap, through a mount, to a browser.
import type { Api } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun } from "../contract.ts";
import { findObject } from "../reading/lookup.ts";
import { firstLineOf, tryLines } from "../sketch/commands.ts";
import type { Part } from "../sketch/model.ts";
import { isReady, podsOf, podState } from "../sketch/pods.ts";
import { goodOf, linkOf, type Reading, say, toneOf } from "../sketch/reading.ts";

type Page = NonNullable<PictureOptions["settings"]["page"]>;

function configMapsOf({ configMap, projected }: Api.Volume): readonly string[] {
  return [configMap, ...(projected?.sources ?? []).map((source) => source.configMap)].flatMap((one) => one?.name ?? []);
}

interface Mount extends Api.VolumeMount {
  /** The ConfigMaps in its volume. */
  readonly sources: readonly string[];
}

function mountsOf(pod: Api.Pod | undefined): readonly Mount[] {
  const { containers = [], volumes = [] } = pod?.spec ?? {};
  return (containers[0]?.volumeMounts ?? []).map((mount) => ({
    ...mount,
    sources: volumes.filter(({ name }) => name === mount.name).flatMap(configMapsOf),
  }));
}

export function readPage(run: PictureRun, app: string, { configMap, key, directory }: Page): Reading {
  const { world } = run;
  const [pod] = podsOf(world, app);
  const mounts = mountsOf(pod);
  const covering = mounts.find(({ mountPath }) => `${directory}/${key}/`.startsWith(mountPath.replace(/\/?$/, "/")));
  const own = mounts.find((mount) => mount === covering && mount.sources.includes(configMap));
  const stray = own ? undefined : mounts.find(({ sources }) => sources.includes(configMap));
  const source = findObject(world, "configmaps", configMap, "default");
  const stored = firstLineOf(source?.data?.[key] ?? "");
  const served = firstLineOf(tryLines(world, `kubectl exec ${pod?.metadata.name} -- curl -s localhost`).stdout);
  const isFrozen = own?.subPath !== undefined;
  const row = stray === undefined ? 0.5 : 1;
  const page: Part = {
    id: "page",
    shape: "page",
    at: [2, row],
    name: "localhost",
    text: served || say("noResponse"),
    tone: toneOf(served === stored),
  };
  const parts: readonly Part[] = [
    { id: "source", shape: "settings", at: [0, 0], name: `ConfigMap ${configMap}`, note: stored, color: "teal" },
    otherSource(pod, own ? undefined : covering),
    ...strayParts(stray),
    { id: "folder", at: [1, row], name: directory, ...folderState(run, pod, isFrozen), shape: "folder" },
    page,
  ];
  const links = [
    linkOf(own ? "source" : "other", "folder", !isFrozen),
    linkOf("source", "stray", true),
    linkOf("folder", "page", true),
  ];
  const frames = [{ shape: "pod", title: `Pod ${app}`, columns: [1, 1], isAbsent: pod === undefined }] as const;
  return {
    diagram: { columns: [1.2, 1.25, 0.95], rows: 2, parts, links, frames },
    measures: [goodOf("pages", [page])],
  };
}

/** What the directory has without the ConfigMap: the image's files, or another volume. */
function otherSource(pod: Api.Pod | undefined, mount: Mount | undefined): Part {
  const place = { id: "other", at: [0, 1] } as const;
  return mount === undefined
    ? { ...place, shape: "image", name: pod?.spec.containers[0]?.image ?? "", note: say("defaultPage"), color: "gray" }
    : { ...place, shape: "settings", name: mount.sources[0] ?? mount.name, note: say("otherSource"), tone: "bad" };
}

function strayParts(mount: Mount | undefined): readonly Part[] {
  return mount === undefined
    ? []
    : [
        {
          id: "stray",
          shape: "folder",
          at: [1, 0],
          name: mount.mountPath,
          color: "teal",
          note: say("notServed"),
          tone: "bad",
        },
      ];
}

function folderState(run: PictureRun, pod: Api.Pod | undefined, isFrozen: boolean): Partial<Part> {
  if (!isReady(pod)) return podState(run, pod);
  return isFrozen ? { note: say("frozenCopy"), tone: "bad" } : { note: say("servedDirectory") };
}
