// Reads the address-map scene about a server in a Pod: on which address it listens, and whether it accepts a connection
// from its node and from inside its Pod.
import type { Stored, World } from "@workbook/engine";
import { outputOf, replyTo } from "../../reading/commands.ts";
import { listObjects } from "../../reading/lookup.ts";
import type { Sight } from "../../reading/sight.ts";
import type { AddressMapOptions, SceneReading } from "./model.ts";
import { toAddress } from "./parse.ts";

export function readListener(world: World, options: AddressMapOptions, sight: Sight): SceneReading {
  const { node, pod = "", port = 80 } = options;
  // The option `pod` is a name, or the label of a Pod whose name is generated.
  const server = listObjects(world, "pods", "default").find(
    ({ metadata }) => metadata.name === pod || metadata.labels?.["app"] === pod,
  );
  const podAddress = server?.status?.podIP ?? "";
  const inPod = `kubectl exec ${server?.metadata.name ?? pod} --`;
  // A lab can cover the listening address until the learner has looked it up.
  const isHidden = sight.coverOf("listener") !== undefined;
  // netstat prints the local address of a listening socket as in `127.0.0.1:80`.
  const listensOn = new RegExp(`(\\S+):${port} `).exec(outputOf(world, `${inPod} netstat -ltn`))?.[1];
  const acceptsOutside = replyTo(world, `ssh ${node} nc -z -w 1 ${podAddress} ${port}`).hasPassed;
  const acceptsInside =
    !lacksSidecar(server, options) && replyTo(world, `${inPod} nc -z -w 1 127.0.0.1 ${port}`).hasPassed;
  return {
    scene: { kind: "listener", podAddress, acceptsOutside, acceptsInside, isHidden },
    // The subject is the address that the drawing marks.
    subject: isHidden ? undefined : toAddress(listensOn),
    ranges: [],
  };
}

/** The goal of a sidecar is not met by a Pod that has lost it. */
function lacksSidecar(pod: Stored.Pod | undefined, { goals = [] }: AddressMapOptions): boolean {
  const { containers = [], initContainers = [] } = pod?.spec ?? {};
  return goals.some(({ kind }) => kind === "sidecar") && containers.length + initContainers.length < 2;
}
