// Reads the journey drawing, which shows packets crossing a map of the network, from a recorded run of commands. It
// finds the last request that they sent, and its reply. A trip is one packet's path, and its beats are the events on it.
import { type ExchangeView, type NetworkView, outcomeOf, viewFacts } from "@workbook/engine";
import type { Measure } from "../../../../runtime/protocol/lab-picture.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { countWhere, isShort } from "../../reading/measures.ts";
import type { AnnotatedJourney } from "./annotations.ts";
import { callsReader } from "./calls/reader.ts";
import type { Journey, JourneyOptions } from "./journey.ts";
import { journeyOf, namespacesOf } from "./map.ts";
import { readExtras } from "./read-extras.ts";
import { timeTrips, unsentShare } from "./timing.ts";
import { withTurns } from "./turns.ts";

export interface JourneyPicture extends AnnotatedJourney {
  /** The network with only the drawn request, for the view that lists its every step. */
  readonly trace: NetworkView;
}

export const journeyReader: Reader<"journey", JourneyPicture> = {
  read: journeyPictureOf,
  // The option `calls` lists commands that the drawing runs itself. Another reader handles those.
  variant: ({ calls }) => (calls === undefined ? undefined : callsReader),
  // It is trouble if fewer packets arrive than were sent.
  showsTrouble: (journey) => isShort(arrivalsOf(journey)),
  measures: (journey) => [arrivalsOf(journey)],
  // In a lab, this drawing replays the commands of a check, unless they have sent nothing to draw.
  replay: ({ trips }) => ({ isEmpty: trips.every(({ beats }) => beats.length === 0) }),
};

function journeyPictureOf(run: RecordedRun, options: JourneyOptions): PictureResult<JourneyPicture> {
  const lastTraceLineBeforeRun = run.start.simulation.trace?.line.id;
  const view = viewFacts.network(run.execution.world, lastTraceLineBeforeRun);
  // An exchange is one request with all the packets that it caused.
  const exchange = view.exchanges.findLast((candidate) => matchesFilter(candidate, options.packet));
  const journey = journeyOf(view, exchange, options);
  const whyNothingWasSent = exchange === undefined ? errorOfLastCommand(run) : undefined;
  const extras = readExtras({ before: run.start, after: run.execution.world }, options, journey, namespacesOf(view));
  const data = {
    ...journey,
    trips: withTurns(journey.trips, extras.tables, options.tables),
    ...(whyNothingWasSent !== undefined && { unsent: whyNothingWasSent }),
    ...extras,
    trace: { ...view, exchanges: exchange === undefined ? [] : [exchange] },
  };
  return { data, facts: {}, reveal: whenOutcomeShows(data, options) };
}

/** How far the animation has played, from 0 to 1, when the last packet's end or the command's error appears. */
function whenOutcomeShows({ trips }: Journey, { subnetOf }: JourneyOptions): number {
  const lastBeat = timeTrips(trips).at(-1)?.beats.at(-1);
  const hasSubnet = subnetOf !== undefined;
  return lastBeat?.begins ?? unsentShare(hasSubnet);
}

/** The first line that the last command printed, which says why it sent no packet. */
function errorOfLastCommand({ execution }: RecordedRun): string | undefined {
  const command = execution.commands.at(-1);
  return command && outcomeOf(execution.world, command.number).terminal.split("\n")[0];
}

/** Counts how many of the drawn packets arrive. */
function arrivalsOf({ trips }: JourneyPicture): Measure {
  const ends = trips.flatMap(({ beats }) => beats).filter((beat) => beat.kind === "end");
  return countWhere("arrived", ends, ({ outcome }) => outcome === "arrived");
}

/**
 * Whether an exchange's protocol and destination, such as "TCP 10.0.0.2:80" or "ping 10.0.0.2", contain `filter`.
 * An exchange that begins with ARP never matches, and without a filter, every other one does.
 */
function matchesFilter({ hops }: ExchangeView, filter = ""): boolean {
  const firstHeaders = hops[0]?.after;
  if (firstHeaders === undefined || firstHeaders.protocol === "ARP") return false;
  return `${firstHeaders.protocol.replace("ICMP", "ping")} ${firstHeaders.destination}`.includes(filter);
}
