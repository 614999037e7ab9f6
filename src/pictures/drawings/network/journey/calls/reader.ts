// Reads the journey drawing for a lab that lists `calls`: commands such as curl, which the drawing runs itself, each in
// a copy of the cluster. The result is a map, the connections that the calls made, and the path of each packet,
// which is called a trip.
import type { PictureRun, Reader } from "../../../contract.ts";
import { countWhere } from "../../../reading/measures.ts";
import { untilChanged } from "../../../reading/sampling.ts";
import type { Sight } from "../../../reading/sight.ts";
import type { JourneyOptions } from "../journey.ts";
import { namespacesOf } from "../map.ts";
import { readExtras } from "../read-extras.ts";
import { withTurns } from "../turns.ts";
import { choosePlayed, collectConnections } from "./choose-connections.ts";
import type { FollowedConnection } from "./connection.ts";
import { followCall } from "./follow.ts";
import { type JourneyCall, type CallsOptions, type CallsPicture, type Connection, durationsOf } from "./model.ts";
import { resolveMap } from "./resolve-map.ts";
import { sendCall, type SentCall, sentByLearner } from "./send.ts";
import { visibleMap } from "./visible-map.ts";

/** A hidden table, such as an ARP cache, gives away neither its entries nor whether packets bypass it. */
const HIDDEN_TABLE = { before: ["?"], after: ["?"], isBypassed: false };

export const callsReader: Reader<"journey", CallsPicture> = {
  // Running the commands is slow, so the result is reused until the cluster changes.
  read: (run, options) => ({ data: untilChanged(run, options, () => readCalls(run, options)) }),
  // The animation stops at a failed connection, so only the last one that plays can show trouble.
  showsTrouble: ({ connections, lastPlayed }) => connections[lastPlayed]?.isGood !== true,
  measures: ({ connections }) => [countWhere("connections", connections, ({ isGood }) => isGood)],
  playMillis: (picture) => durationsOf(picture).reduce((sum, millis) => sum + millis, 0),
};

function readCalls(run: PictureRun, journeyOptions: JourneyOptions): CallsPicture {
  // This reader is chosen only for options that have `calls`.
  const options = journeyOptions as CallsOptions;
  const firstSent = sendFirstCall(run, options);
  const map = resolveMap(firstSent.view, options);
  const send = (call: JourneyCall): SentCall => (call === firstSent.call ? firstSent : sendCall(run.world, call));
  const connectionsOf = (call: JourneyCall): readonly FollowedConnection[] => followCall(send(call), map, options);
  // `sight` knows what the lab hides until the learner has found it with a command.
  const { sight } = run;
  const connections = hideUnseenFailures(collectConnections(options.calls, connectionsOf), sight);
  const trips = connections.flatMap((connection) => connection.trips);
  const { tables = [] } = map.options;
  // A lab can hide a table until the learner prints it.
  const areHidden = tables.map(({ label }) => sight.coverOf("table", label) !== undefined);
  const journey = { ...visibleMap(map, trips), trips };
  const extras = readExtras(firstSent, map.options, journey, namespacesOf(firstSent.view));
  return {
    ...journey,
    ...extras,
    shortcuts: map.shortcuts,
    bridgeDetours: map.bridgeDetours,
    trips: withTurns(trips, extras.tables, tables),
    // Without any packet, the picture shows the command's error instead.
    ...(trips.length === 0 && { unsent: firstSent.error ?? "" }),
    tables: (extras.tables ?? []).map((table, index) =>
      areHidden[index] === true ? { ...table, ...HIDDEN_TABLE } : table,
    ),
    connections: withTripRanges(connections),
    ...choosePlayed(connections, map, options),
    options: map.options,
    isSolved: run.isSolved,
    hasUnreadTable: areHidden.includes(true),
  };
}

/** With the option `followsLearner`, the learner's latest request from the same sender replaces the lab's first call. */
function sendFirstCall(run: PictureRun, { calls: [call], followsLearner }: CallsOptions): SentCall {
  if (call === undefined) throw new Error("the journey needs a call");
  const labCall = sendCall(run.world, call);
  return followsLearner === true ? (sentByLearner(run, labCall) ?? labCall) : labCall;
}

/** Replaces the packets of a failed connection with a cover, a "?" at its sender, until the learner has found the cause. */
function hideUnseenFailures(connections: readonly FollowedConnection[], sight: Sight): readonly FollowedConnection[] {
  return connections.map((connection, index) => {
    if (connection.isGood) return connection;
    // A lab hides the first connection by the name "call 1".
    const cover = sight.coverOf("call", index + 1);
    const sender = connection.trips[0]?.start;
    if (cover === undefined || sender === undefined) return connection;
    return { ...connection, trips: [], cover: { ...cover, at: sender } };
  });
}

/** Replaces each connection's packets with their range in the picture's single list of packets. */
function withTripRanges(connections: readonly FollowedConnection[]): readonly Connection[] {
  let end = 0;
  return connections.map(({ endsCall: _endsCall, ...connection }) => {
    const start = end;
    end += connection.trips.length;
    return { ...connection, trips: [start, end] };
  });
}
