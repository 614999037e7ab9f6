// The numbers of an attempt and the data of its replay. Times are in milliseconds after the ticket arrived.
import type { Millis } from "@workbook/engine";
import type { Application } from "../application.ts";
import type { Incident } from "../incident.ts";
import type { Gauge } from "../gauge.ts";
import { type RequestSpan, withRequest } from "../request-spans.ts";
import type { PostmortemAttempt } from "./attempt.ts";
import { countCommands } from "./count-commands.ts";
import { type Diagram, diagramOf } from "./diagram.ts";
import type { ObservedRequest, PodSample } from "./observe.ts";

export interface Replay {
  readonly diagram: Diagram;
  readonly from: Millis;
  readonly to: Millis;
  /** The time between two requests. */
  readonly periodMillis: Millis;
  readonly requests: readonly ObservedRequest[];
  /** In place of the requests, for any other measure. */
  readonly gauge?: Gauge;
  /** They begin with the ticket. */
  readonly pods: readonly PodSample[];
}

export interface IncidentOutcome {
  /** The later of the recovery and the learner's last change. Undefined without commands, or if requests still fail. */
  readonly repairedAt: Millis | undefined;
  /** The ticket needed a report and no repair, and `repairedAt` is the time of that report. */
  readonly isReported?: true;
  readonly commands: number;
  /** The commands of the shortest diagnosis and of the reference repair. */
  readonly shortest: number;
  /** These count from the ticket. */
  readonly requests: number;
  readonly lost: number;
  /** The highest value of the gauge, if there is one. */
  readonly worst?: Millis;
}

/** How much of the working service a replay shows before the first failure, or else before the ticket. */
const LEAD_MILLIS = 30_000;

export function replayOf(
  application: Application,
  { requests, gauge, pods, endsAt }: PostmortemAttempt,
  origin: Millis,
): Replay {
  const firstFailureAt = requests.find(({ failure, delay }) => (failure ?? delay) !== undefined)?.at ?? origin;
  const shown = requests.filter(({ at }) => at >= Math.min(origin, firstFailureAt) - LEAD_MILLIS);
  const fromTicket = <Item extends { readonly at: Millis }>(item: Item): Item => ({ ...item, at: item.at - origin });
  return {
    diagram: diagramOf(application),
    from: Math.min(0, gauge?.readings[0]?.at ?? (shown[0]?.at ?? origin) - origin),
    to: endsAt - origin,
    periodMillis: Math.ceil(1000 / application.customers.ratePerSecond),
    requests: shown.map(fromTicket),
    ...(gauge && { gauge }),
    pods: pods.filter(({ at }) => at <= endsAt).map(fromTicket),
  };
}

export function spansOf({ requests, periodMillis }: Replay): readonly RequestSpan[] {
  return requests.reduce<readonly RequestSpan[]>(
    (spans, { at, millis, failure }) =>
      withRequest(spans, { sentAt: at, millis, isServed: failure === undefined }, periodMillis),
    [],
  );
}

export function resultOf({ causes }: Incident, attempt: PostmortemAttempt, origin: Millis): IncidentOutcome {
  const { commands, recoveredAt = origin, isServing } = attempt;
  // Some repairs on a node leave no trace, so the last command stands in for them if no request shows when they worked.
  const fallback = recoveredAt === origin ? commands.at(-1) : undefined;
  const lastChange = commands.findLast(({ isChange }) => isChange) ?? fallback;
  const reference = causes.flatMap(({ diagnosis, solution }) => diagnosis.map(({ run }) => run).concat(solution));
  const requests = attempt.requests.filter(({ at }) => at >= origin);
  const report = causes[0]?.atFault && commands.findLast(({ line }) => /\breport(?: |\.txt)/.test(line));
  const isRepaired = isServing && commands.length > 0 && causes[0]?.atFault === undefined;
  return {
    repairedAt: isRepaired ? Math.max(recoveredAt, lastChange?.at ?? origin) - origin : report && report.at - origin,
    ...(report && { isReported: true }),
    commands: countCommands(commands.map(({ line }) => line)),
    shortest: countCommands(reference),
    requests: requests.length,
    lost: requests.filter(({ failure }) => failure !== undefined).length,
    ...(attempt.gauge && { worst: Math.max(0, ...attempt.gauge.readings.map(({ value }) => value)) }),
  };
}
