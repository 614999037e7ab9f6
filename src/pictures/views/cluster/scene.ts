import type { Size } from "../geometry.ts";
import { widthOf } from "../../drawings/kit/layout/fit.ts";
import { clusterViewText } from "../../text/views.ts";
import { type Item, layOut, type ClusterLayout } from "./layout.ts";
import {
  clientParts,
  componentParts,
  hostPart,
  nodePart,
  noNodePart,
  ownerPart,
  type ClusterPart,
  podPart,
  servicePart,
} from "./parts.ts";
import { type Dot, dotOf, flowOf, type Player, podsAt, type ShownPod } from "./player.ts";
import { clientKeyOf, YOU } from "./routes.ts";
import { type ClusterArrow, arrowsOf, inCallOrder, missingServiceParts, routePart } from "./tiers.ts";

/** Everything that the cluster picture draws at one moment, before layout. */
export interface ClusterScene {
  readonly pods: readonly (ShownPod & { readonly part: ClusterPart })[];
  /** The clients, followed by the Ingresses, Gateways and HTTPRoutes. */
  readonly clients: readonly ClusterPart[];
  readonly arrows: readonly ClusterArrow[];
  readonly services: readonly ClusterPart[];
  readonly nodes: readonly ClusterPart[];
  readonly owners: readonly ClusterPart[];
  readonly components: readonly ClusterPart[];
  /** The last request that a command sent. */
  readonly latest: Dot | undefined;
}

export const API_SERVER_KEY = "component kube-apiserver";
/** The icon of a Service, client or component with the padding around it and its text. */
export const CHIP_PADDING = 40;

const STUCK_MILLIS = 1500;

export function sceneOf(player: Player, wall: number): ClusterScene {
  const { data, owners, tracks } = player;
  // A Pod that the scheduler has left waiting needs more room than the row for new Pods has.
  const recent = new Set(data.signals.filter(({ at }) => data.now - at < STUCK_MILLIS).map(({ creates }) => creates));
  const pods = podsAt(player, wall).map((shown) => {
    const isStuck = shown.pod.node === undefined && !recent.has(shown.pod.uid);
    return { ...shown, node: isStuck ? "" : shown.node, part: podPart(shown) };
  });
  const nodes = [...data.nodes.map(nodePart), ...(pods.some(({ node }) => node === "") ? [noNodePart()] : [])];
  const arrived = new Set(
    pods.filter(({ stage }) => stage !== "waiting" && stage !== "starting").map(({ pod }) => pod.uid),
  );
  const arriving = new Set(tracks.map(({ pod }) => pod.uid).filter((uid) => !arrived.has(uid)));
  const commandDots = data.requests
    .filter((request) => flowOf(request) === undefined)
    .map((request) => dotOf(request, tracks, 0));
  const isFromReader = (dot: Dot): boolean => clientKeyOf(dot) === YOU && (dot.to ?? dot.request.service) !== undefined;
  // A Service that a client calls is next to it.
  const isCalled = ({ target }: ClusterPart): number =>
    Number(data.clients.some((client) => client.target === `Service ${target?.name}`));
  const arrows = arrowsOf(data);
  const services = inCallOrder(
    [...data.services.map((service) => servicePart(service, pods)), ...missingServiceParts(data)],
    arrows,
  );
  return {
    pods,
    arrows,
    clients: [...clientParts(data, commandDots.some(isFromReader)), ...(data.routes ?? []).map(routePart)],
    nodes,
    latest: commandDots.at(-1),
    services: [...services.toSorted((a, b) => isCalled(b) - isCalled(a)), ...data.outside.map(hostPart)],
    owners: owners.map((owner) => ownerPart(owner, arriving)),
    components: componentParts(data),
  };
}

/** Without generated names and addresses, which remain in each part's details. */
export function withPlainLabels(scene: ClusterScene): ClusterScene {
  const plain = (part: ClusterPart): ClusterPart => ({
    ...part,
    notes: part.notes.filter((note) => !/^[\d.]+$/.test(note)),
  });
  return {
    ...scene,
    pods: scene.pods.map((pod) => ({ ...pod, part: { ...plain(pod.part), names: [] } })),
    services: scene.services.map(plain),
  };
}

function itemOf({ key, names: [name = ""], notes: [note = ""], icon }: ClusterPart): Item {
  return {
    key,
    width:
      CHIP_PADDING +
      1 +
      Math.max(widthOf(name, "bold", "large"), widthOf(note, "sans", "large"), minTextWidth(icon, note)),
  };
}

/** Among many tiers, a healthy Service has room only for its name. */
function compactItemOf(part: ClusterPart): Item {
  return part.tone === "bad"
    ? itemOf(part)
    : { key: part.key, width: widthOf(part.names.at(-1) ?? "", "bold", "large") + 22 };
}

/** Reserves room, so that a box keeps its size when its address or counter changes. */
function minTextWidth(icon: ClusterPart["icon"], note: string): number {
  if (icon === "service") return 100;
  return icon === "client" && note !== "" ? 66 : 0;
}

export function layoutOf(scene: ClusterScene, size: Size, showsControl: boolean): ClusterLayout {
  const nodes = scene.nodes.map(({ key, target }) => ({
    key,
    pods: scene.pods.filter(({ node }) => node === (target?.name ?? "")).map(({ pod }) => pod.uid),
  }));
  const isTiered = scene.arrows.length > 0 && scene.services.length > 3;
  const hidesIdleControlNode = showsControl || (isTiered && scene.nodes.every(({ tone }) => tone === "good"));
  const waiting = scene.pods.filter(({ node }) => node === undefined);
  // In a narrow pane the components lose their icons.
  const components = scene.components
    .filter(({ key }) => key !== API_SERVER_KEY)
    .map(itemOf)
    .map(({ key, width }) => ({ key, width: size.width < 420 ? width - 31 : width }));
  return layOut(
    {
      clients: scene.clients.map(itemOf),
      services: scene.services.map(isTiered ? compactItemOf : itemOf),
      hasArrows: scene.arrows.length > 0,
      // The components stand for their node, unless it runs other Pods too.
      nodes: nodes.filter(({ key, pods }) => !hidesIdleControlNode || key !== "node control-plane" || pods.length > 0),
      waiting: waiting.map(({ part: { key, names } }) => ({
        key,
        width: widthOf(names.at(-1) ?? "", "code", "large"),
      })),
      waitingLabel: widthOf(clusterViewText.noNode(), "sans", "large"),
      components: showsControl ? components : [],
    },
    size,
  );
}
