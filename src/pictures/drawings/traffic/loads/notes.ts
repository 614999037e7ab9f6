// What is written below each Pod's name.
import { loadsText } from "../../../text/loads.ts";
import type { Loads, LoadPodMark, OrderMark, Stream } from "./model.ts";

/** One line, from its longest wording to its shortest. */
type Note = readonly string[];

export function notesOf(loads: Loads, pod: LoadPodMark): readonly Note[] {
  const { unit, orders, hides, upstream, stream } = loads;
  const { name, ip, port, labels } = pod;
  if (unit === "paths") return [];
  if (stream !== undefined) return streamNotesOf(orders, stream, name);
  if (hides !== undefined) {
    const own = labels.filter((label) => !label.startsWith("app:"));
    return [
      hides.endpoints ? [loadsText.endpoint({ ip: "?" })] : endpointOf(pod),
      hides.labels ? [""] : [labels.join(", "), own.join(", ")],
    ];
  }
  const count = orders.find((order) => order.pod === name)?.work;
  if (unit === "seconds") return [durationOf(count)];
  if (port !== undefined) return [[loadsText.listens({ port: String(port) })]];
  return upstream?.kind === "pods" || upstream?.kind === "gone" ? [[ip]] : [];
}

function endpointOf({ ip, isListed, isReady }: LoadPodMark): Note {
  if (!isListed) return [loadsText.noEndpoint()];
  return isReady ? [loadsText.endpoint({ ip }), ip] : [loadsText.unreadyEndpoint(), loadsText.notReady()];
}

function durationOf(count: number | undefined): Note {
  return count === undefined ? [""] : [loadsText.secondsEach({ count }), loadsText.seconds({ count })];
}

function streamNotesOf(orders: readonly OrderMark[], { repeatsAt }: Stream, pod: string): readonly Note[] {
  const counted = orders.filter(({ span }) => (span?.at ?? 0) >= repeatsAt);
  const own = counted.filter((order) => order.pod === pod);
  const span = own[0]?.span;
  return [
    durationOf(span && Math.round(span.millis / 1000)),
    [loadsText.portion({ percent: Math.round((100 * own.length) / counted.length) })],
  ];
}

/** `/tea/1` and `/tea/2` become `/tea`. */
export function commonStart(paths: readonly string[]): string {
  const [first = [], ...others] = paths.map((path) => path.split("/"));
  const end = first.findIndex((segment, index) => others.some((other) => other[index] !== segment));
  return first.slice(0, Math.max(0, end)).join("/") || paths.join(", ");
}
