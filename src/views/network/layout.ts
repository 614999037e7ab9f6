// Puts hosts in rows and connects them. Each switch is a horizontal line below a row; a switch with hosts in several rows continues along the left margin.
import type { ExchangeView, HostView, NetworkView } from "@workbook/engine";
import { layOutHost } from "./host-layout.ts";
import type { Box, HostLayout, Line, Point } from "./parts.ts";

export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly Box[];
  readonly lines: readonly Line[];
  readonly labels: readonly { readonly text: string; readonly at: Point }[];
}

/** The hosts and namespaces worth drawing: those that the exchange passes or is addressed to, and others while there is room. */
export function focusOn(
  view: NetworkView,
  exchange: ExchangeView | undefined,
  namespacesMax: number,
  wanted?: string,
): readonly HostView[] {
  const hops = exchange?.hops ?? [];
  const visited = new Set(hops.filter(({ after }) => after.protocol !== "ARP").map(({ namespace }) => namespace));
  const targets = new Set(hops.map(({ after }) => after.destination.replace(/:\d+$/, "")));
  const isInvolved = ({ id, interfaces }: HostView["namespaces"][number]): boolean =>
    visited.has(id) ||
    hops[0]?.namespace === id ||
    interfaces.some(
      ({ kind, addresses }) =>
        kind !== "dummy" && kind !== "loopback" && addresses.some((one) => targets.has(one.replace(/\/.*/, ""))),
    );
  const isBuiltOn = ({ namespaces }: HostView): boolean =>
    namespaces.some(
      ({ kind, interfaces }) =>
        kind === "named" ||
        (exchange === undefined && kind === "pod") ||
        interfaces.some((one) => one.kind === "vxlan"),
    );
  const chosen = view.hosts.filter(
    (host) => host.namespaces.some(isInvolved) || (wanted?.split(/, */).includes(host.name) ?? isBuiltOn(host)),
  );
  return (chosen.length > 0 ? chosen : view.hosts.filter(({ isNode }) => isNode)).map((host) => {
    const present = host.namespaces.filter((one) => one.kind !== "gone" || isInvolved(one));
    const needed = present.filter((one) => one.kind === "root" || one.kind === "named" || isInvolved(one));
    const spare = present.filter((one) => !needed.includes(one));
    const extra = spare.filter(({ kind }) => kind === "pod").slice(0, Math.max(0, namespacesMax + 1 - needed.length));
    const kept = present.filter((one) => needed.includes(one) || extra.includes(one));
    const left = host.namespaces.filter((one) => !kept.includes(one)).flatMap(({ interfaces }) => interfaces);
    const cut = new Set(left.flatMap(({ kind, link }) => (kind === "veth" ? [link] : [])));
    const namespaces = kept.map((one) => ({ ...one, interfaces: one.interfaces.filter(({ link }) => !cut.has(link)) }));
    return { ...host, namespaces, moreNamespaces: host.moreNamespaces + present.length - kept.length };
  });
}

const HOST_GAP = 14;
const LANE = 16;
const MARGIN = 8;

function linksOf({ namespaces }: HostView): readonly string[] {
  return (namespaces[0]?.interfaces ?? []).flatMap(({ kind, link }) => (kind === "veth" ? [] : (link ?? [])));
}

/** Nodes first, then the other hosts by their distance from the nodes. */
function levelsOf(hosts: readonly HostView[]): readonly (readonly HostView[])[] {
  const levels: (readonly HostView[])[] = [];
  let rest = hosts;
  let next = hosts.filter(({ isNode }) => isNode);
  while (rest.length > 0) {
    const level = next.length > 0 ? next : rest.slice(0, 1);
    const links = level.flatMap(linksOf);
    levels.push(level);
    rest = rest.filter((host) => !level.includes(host));
    next = rest.filter((host) => linksOf(host).some((link) => links.includes(link)));
  }
  return levels;
}

function rowsOf(hosts: readonly HostView[], widthMax: number): readonly (readonly HostView[])[] {
  return levelsOf(hosts).flatMap((level) => {
    const rows: HostView[][] = [];
    let used = Number.POSITIVE_INFINITY;
    for (const host of level) {
      const { width } = layOutHost(host, () => false, widthMax);
      if (used + width > widthMax) {
        rows.push([]);
        used = 0;
      }
      rows.at(-1)?.push(host);
      used += width + HOST_GAP;
    }
    return rows;
  });
}

/** Where an uplink meets its switch. */
interface Tap {
  readonly link: string;
  readonly at: Point;
}

export function layOut(hosts: readonly HostView[], widthMax: number): Layout {
  const widthOf = (row: readonly HostLayout[]): number =>
    row.reduce((sum, one) => sum + one.width + HOST_GAP, -HOST_GAP);
  let lanes: readonly string[] = [];
  const rows = rowsOf(hosts, widthMax).map((row) => {
    const above = lanes;
    const layouts = row.map((host) => layOutHost(host, (link) => above.includes(link), widthMax));
    lanes = [...new Set(layouts.flatMap(({ uplinks }) => uplinks.flatMap((one) => (one.isOnTop ? [] : [one.link]))))];
    return { layouts, above, below: lanes };
  });
  const all = rows.flatMap(({ below }) => below);
  const long = [...new Set(all.filter((link, index) => all.indexOf(link) !== index))];
  const inner = Math.max(0, ...rows.map(({ layouts }) => widthOf(layouts)));
  const left = 2 + long.length * MARGIN;
  const [boxes, lines, taps]: [Box[], Line[], Tap[]] = [[], [], []];
  let y = 2;
  for (const { layouts, above, below } of rows) {
    const bottom = y + Math.max(...layouts.map(({ height }) => height));
    let x = left + (inner - widthOf(layouts)) / 2;
    for (const layout of layouts) {
      const [dx, dy] = [x, layout.uplinks.some(({ isOnTop }) => isOnTop) ? y : bottom - layout.height];
      const moved = ([across, down]: Point): Point => [across + dx, down + dy];
      boxes.push(...layout.boxes.map((box) => ({ ...box, x: box.x + dx, y: box.y + dy })));
      lines.push(...layout.lines.map((line) => ({ ...line, points: line.points.map(moved) })));
      for (const { id, link, at, isOnTop, isDown } of layout.uplinks) {
        const laneY = isOnTop
          ? y - (above.length - above.indexOf(link)) * LANE
          : bottom + (below.indexOf(link) + 1) * LANE;
        const tap: Tap = { link, at: [at[0] + dx, laneY] };
        taps.push(tap);
        lines.push({ from: id, to: idOf(tap), points: [moved(at), tap.at], kind: isDown ? "down" : "link" });
      }
      x += layout.width + HOST_GAP;
    }
    y = bottom + (below.length + 1) * LANE;
  }
  const width = left + inner + 2;
  const switches = [...new Set(all)].map((link) => switchOf(link, taps, { margin: long.indexOf(link), width }));
  const labels = switches.map(({ label }) => label);
  const height = y - LANE + (lanes.length > 0 ? 8 : 2);
  return { width, height, boxes, lines: [...lines, ...switches.flatMap((one) => one.lines)], labels };
}

function idOf({ link, at }: Tap): string {
  return `${link} at ${at.join(" ")}`;
}

function switchOf(
  link: string,
  all: readonly Tap[],
  { margin, width }: { readonly margin: number; readonly width: number },
): { readonly lines: readonly Line[]; readonly label: Layout["labels"][number] } {
  const taps = all.filter((tap) => tap.link === link);
  const heights = [...new Set(taps.map(({ at }) => at[1]))];
  const chain = (chained: readonly Tap[]): readonly Line[] =>
    chained.slice(1).map((to, index) => {
      const from = chained[index] ?? to;
      return { from: idOf(from), to: idOf(to), points: [from.at, to.at], kind: "link" };
    });
  const corners = heights.map((y): Tap => ({ link, at: [margin < 0 ? MARGIN : 2 + margin * MARGIN, y] }));
  const lines = corners.flatMap((corner) => {
    const own = taps.filter(({ at }) => at[1] === corner.at[1]).toSorted((one, other) => one.at[0] - other.at[0]);
    return chain([corner, ...own, { link, at: [width - MARGIN, corner.at[1]] }]);
  });
  const text = link === "switch" ? "node network" : link.includes(" ") ? "" : link;
  // The name goes into the rightmost gap between two uplinks that is wide enough.
  const stops = [MARGIN, ...taps.flatMap(({ at }) => (at[1] === heights[0] ? [at[0]] : [])), width].toSorted(
    (one, other) => one - other,
  );
  const end = stops.findLast((x, index) => x - (stops[index - 1] ?? x) > text.length * 6 + MARGIN) ?? width;
  return { lines: [...lines, ...chain(corners)], label: { text, at: [end - MARGIN, (heights[0] ?? 0) - 4] } };
}

/** The shortest chain of lines between two places, each line turned in the direction of travel. */
export function pathBetween({ lines }: Layout, from: string, to: string): readonly Line[] {
  const both = lines.flatMap((line) => [
    line,
    { ...line, from: line.to, to: line.from, points: line.points.toReversed() },
  ]);
  const paths = new Map<string, readonly Line[]>([[from, []]]);
  for (const [place, path] of paths) {
    if (place === to) return path;
    for (const line of both) if (line.from === place && !paths.has(line.to)) paths.set(line.to, [...path, line]);
  }
  return [];
}
