// Where the database keeps its files.
import type { Api, World } from "@workbook/engine";
import { variableOf } from "../../../checks/equivalent.ts";
import { readerOf } from "../../../checks/objects.ts";
import { podsOf } from "../shop.ts";

export const IMAGE_VOLUME = "/var/lib/postgresql/data";

interface DataVolume {
  readonly server: Api.Container;
  readonly directory: string;
  /** The innermost mount that holds the directory. */
  readonly mount: Api.VolumeMount;
  readonly claim: string | undefined;
}

/** Undefined if there is no database, or its data is on no volume. */
export function dataVolumeOf(world: World): DataVolume | undefined {
  const { spec } = podsOf(world, "database")[0] ?? {};
  const server = spec?.containers.find(({ image = "" }) => /postgres(?:[:@]|$)/.test(image));
  if (server === undefined) return undefined;
  const directory = variableOf(readerOf(world), server, "PGDATA") ?? IMAGE_VOLUME;
  const mount = server.volumeMounts
    ?.filter(({ mountPath }) => isWithin(directory, mountPath))
    .toSorted((one, other) => other.mountPath.length - one.mountPath.length)[0];
  const claim = spec?.volumes?.find(({ name }) => name === mount?.name)?.persistentVolumeClaim?.claimName;
  return mount && { server, directory, mount, claim };
}

export function isWithin(path: string, top: string): boolean {
  return `${path}/`.startsWith(`${top.replace(/\/$/, "")}/`);
}
