// Reads the bakery drawing, which shows what the two containers of a Pod share. Customers order goods from the
// container `shop`, which needs the container `baker` for most of them. This sends those orders as HTTP requests in
// a copy of the cluster, and adds the optional parts of the picture that the level's option `show` lists.
import type { World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import { PLAY_MILLIS } from "../../../../runtime/protocol/lab-picture.ts";
import type { PictureRun, Reader } from "../../contract.ts";
import { untilChanged } from "../../reading/sampling.ts";
import { findContainer, type FoundContainer, qualityFrom, readContainer, wantedPortOf } from "./containers.ts";
import type { Bakery, Good, Quality } from "./model.ts";
import { readBread, readMemory } from "./read-files.ts";
import { readCall, readSignal } from "./read-messages.ts";
import { readOthers } from "./read-others.ts";
import { readPlacement, readSandbox } from "./read-pod.ts";

export const bakeryReader: Reader<"bakery", Bakery> = {
  read: (run, options) => {
    if (options.containers !== undefined) return readOthers(run, options);
    // Sending requests is slow, so the last result is reused until the cluster changes.
    const data = untilChanged(run, options, (latest) => readBakery(latest, options));
    // A click in the picture edits the level's manifest, and `facts` are the values that such an edit can use.
    const { directory = "", subdirectory = "" } = data.memory ?? {};
    const bakerPort = wantedPortOf(findContainer(run.world, "baker"));
    return { data, facts: { directory, subdirectory, bakerPort } };
  },
  showsTrouble,
  measures: () => [],
  // Several orders are played as an animation. Otherwise a solved lab would show two still pictures, before and after
  // the repair, which are too small for them.
  playMillis: ({ orders }) => (orders.length > 1 ? PLAY_MILLIS : undefined),
};

function readBakery(run: PictureRun, { show, orders = [], cpuNeeds = {} }: PictureOptions["bakery"]): Bakery {
  const { start, world } = run;
  const shop = findContainer(world, "shop");
  const baker = findContainer(world, "baker");
  const containers = { shop: readContainer(world, shop), baker: readContainer(world, baker) };
  const isPodReplaced = findContainer(start, "shop")?.pod.metadata.uid !== shop?.pod.metadata.uid;
  return {
    show,
    hasGoals: true,
    ...containers,
    orders: orders.map((good) => ({ good, quality: placeOrder(world, shop, good) })),
    isNewPod: show.includes("restarts") && isPodReplaced,
    // The shop's own request to the baker.
    call: shop && readCall(world, shop),
    // Bread is a file that the baker writes and the shop serves.
    bread: orders.includes("bread") ? readBread(world, { shop, baker }) : undefined,
    signal: show.includes("processes") ? readSignal({ shop, baker }) : undefined,
    memory: show.includes("memory") ? readMemory(world, { shop, baker }) : undefined,
    sandbox: show.includes("sandbox") ? readSandbox(run, shop) : undefined,
    placement: show.includes("nodes") ? readPlacement(run, containers, cpuNeeds) : undefined,
  };
}

/** Requests a good from the shop's address, as a customer on the shop's node. It is fresh, burnt or missing. */
function placeOrder(world: World, shop: FoundContainer | undefined, good: Good): Quality {
  if (!shop?.pod.status.podIP) return "missing";
  return qualityFrom(world, `ssh ${shop.pod.spec.nodeName} curl -s -m 1 ${shop.pod.status.podIP}/${good}`);
}

/** Whether the picture differs from what its task asks for. A container is "refused" if its port is in use. */
function showsTrouble({ show, hasGoals, shop, baker, orders, visit, call, sandbox, placement }: Bakery): boolean {
  if (!hasGoals) return baker.state === "refused" || visit?.hasPassed === false || call?.error !== undefined;
  // A task that shows the sandbox asks the learner to have it recreated.
  if (sandbox !== undefined && !sandbox.isRecreated) return true;
  if (placement?.shortOfCpu !== undefined) return true;
  // Where both containers race for one port, the task is to make the shop lose.
  if (show.includes("race")) return shop.state !== "refused";
  // `hostIPC` is a wrong way to share memory between the containers, because it shares it with the whole node.
  if (shop.hasHostIpc) return true;
  return baker.state === "refused" || orders.some(({ quality }) => quality !== "fresh");
}
