import { get, keys, values } from "../../foundations/kernel/sorted-map.ts";
import { registryServer } from "../../node/container-runtime/registry/process.ts";
import type { RegistryState } from "../../node/container-runtime/registry/server.ts";
import type { RuntimeState } from "../../node/state.ts";
import { runtimeOf } from "../addresses.ts";
import type { World } from "../world.ts";

interface StoredImage {
  /** `REPOSITORY@DIGEST`, as in a container's status. */
  readonly id: string;
  /** `REPOSITORY:TAG`, or the id. */
  readonly reference: string;
}

/** The images that were pushed to a registry, once for each name that leads to them. */
export function imagesInRegistries({ simulation }: World): readonly StoredImage[] {
  const registries = values(simulation.residents).filter(({ program }) => program === registryServer.name);
  return registries.flatMap(({ state }) => {
    const { spec, images } = state as RegistryState;
    const names = keys(images).map((key) => {
      const [repository, tag = ""] = key.split(" ");
      return { repository: `${spec.host}/${repository}`, tag, image: get(images, key)?.id };
    });
    const digests = names.filter(({ tag }) => tag.startsWith("sha256:"));
    return digests.flatMap((digest) => {
      const id = `${digest.repository}@${digest.tag}`;
      return names
        .filter(({ repository, image }) => repository === digest.repository && image === digest.image)
        .map(({ repository, tag }) => ({ id, reference: tag === digest.tag ? id : `${repository}:${tag}` }));
    });
  });
}

/** The images of a node's container runtime, which the Node's status reports only later. */
export function imagesOnNode({ simulation }: World, node: string): readonly StoredImage[] {
  const runtime = get(simulation.residents, runtimeOf(node))?.state as RuntimeState | undefined;
  return runtime === undefined ? [] : values(runtime.images);
}
