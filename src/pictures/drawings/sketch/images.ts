// The images that the learner has built.
import type { World } from "@workbook/engine";
import { tryLines } from "./commands.ts";

interface LayerFile {
  readonly text: string;
  readonly isDirectory: boolean;
  readonly isRemoved?: true;
}

/** The part of Docker's store that a picture needs. Source: engine/clients/docker/store.ts. */
export interface LocalImage {
  readonly names: readonly string[];
  readonly image: {
    readonly id: string;
    readonly base: string;
    readonly steps: readonly {
      readonly createdBy: string;
      readonly layer?: { readonly files: readonly (readonly [path: string, file: LayerFile])[] };
    }[];
  };
}

/** Newest first, and Docker's before Podman's. */
export function localImages(world: World): readonly LocalImage[] {
  return ["docker", "containers"].flatMap((directory) => {
    try {
      const { stdout } = tryLines(world, `cat /var/lib/${directory}/images.json`);
      return (JSON.parse(stdout) as { readonly images?: readonly LocalImage[] }).images ?? [];
    } catch {
      // Nothing was built yet, or the learner has damaged the file.
      return [];
    }
  });
}

/** The last part of a path, or of an image's name. */
export function baseName(path: string): string {
  return path.replace(/.*\//, "");
}

/** `menu:1.0`, or `menu@sha256:1a2b…`. */
export function shortImage(image: string): string {
  return baseName(image).replace(/(@sha256:.{4}).*/, "$1…");
}
