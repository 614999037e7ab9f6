// After kubectl pkg/cmd/events/events.go, event_printer.go.
import { ageOf, parseTime } from "../../../foundations/formats/time.ts";
import { failureOfResponse, commandError, failureError } from "../../library/failure.ts";
import { boolFlag, listFlag, textFlag } from "../flags/flag-set.ts";
import { goSorted } from "../printers/go-sort.ts";
import { at, number, rowsAt, text, textAt, type Fields } from "../../library/json.ts";
import { collectionPath, mapperFor } from "../resources/mapping.ts";
import { printerOf } from "../printers/printer.ts";
import { TABLE_LAYOUT, tabulate, type RememberedWidths } from "../../../foundations/formats/tabwriter.ts";
import { printStderr, exchange, now, print, type Session, type CommandSteps } from "../session.ts";
import { eachEvent } from "../workloads/watching.ts";

export function* runEvents(session: Session): CommandSteps<number> {
  const { flags, config } = session;
  const types = listFlag(flags, "types");
  for (const type of types)
    if (!["normal", "warning"].includes(type.toLowerCase())) throw commandError("valid --types are Normal or Warning");
  const target = textFlag(flags, "for");
  checkTarget(target);
  const allNamespaces = boolFlag(flags, "all-namespaces");
  const mapping = yield* mapperFor(session, "events");
  const query = yield* queryOf(session);
  const path = collectionPath({ ...mapping, group: "", version: "v1" }, allNamespaces ? "" : config.namespace);
  if (boolFlag(flags, "watch")) return yield* watchEvents(session, path, { ...query, limit: "500", watch: "true" });
  const response = yield* exchange(session, { method: "GET", path, query: { ...query, limit: "500" } });
  if (response.code >= 400) throw failureError(failureOfResponse(response.code, response.body));
  const listed = rowsAt(response.body, "items").filter((event) => matchesTypes(event, types));
  if (listed.length === 0) {
    yield* printStderr(allNamespaces ? "No events found.\n" : `No events found in ${config.namespace} namespace.\n`);
    return 0;
  }
  const sorted = goSorted(listed, (one, other) => lastSeen(one) < lastSeen(other));
  const output = textFlag(flags, "output");
  // Upstream's name printer rejects lists, and kubectl ignores that error.
  if (output === "name") return 0;
  yield* print(
    output === ""
      ? tableOf(session, sorted, { date: yield* now(), withHeaders: !boolFlag(flags, "no-headers") })
      : (yield* printerOf(session, { order: "as-is" })).print({
          apiVersion: "v1",
          items: sorted.map((item) => ({ apiVersion: "v1", kind: "Event", ...item })),
          kind: "EventList",
          metadata: {},
        }),
  );
  return 0;
}

/** Source: events.go splitResourceTypeName. */
function checkTarget(target: string): void {
  if (target === "") return;
  const parts = target.split("/");
  if (parts.length === 1) throw commandError("--for must be in resource/name form");
  if (parts.length > 2) throw commandError("arguments in resource/name form may not have more than one slash");
  if (parts.includes("") || (parts[0] ?? "").includes(","))
    throw commandError("arguments in resource/name form must have a single resource and name");
}

function* queryOf(session: Session): CommandSteps<Readonly<Record<string, string>>> {
  const target = textFlag(session.flags, "for");
  if (target === "") return {};
  const [type, name = ""] = target.split("/");
  const mapping = yield* mapperFor(session, type);
  const apiVersion = mapping.group === "" ? mapping.version : `${mapping.group}/${mapping.version}`;
  return {
    fieldSelector: `involvedObject.apiVersion=${apiVersion},involvedObject.kind=${mapping.kind},involvedObject.name=${name}`,
  };
}

function matchesTypes(event: Fields, types: readonly string[]): boolean {
  return types.length === 0 || types.some((type) => type.toLowerCase() === text(event["type"]).toLowerCase());
}

function lastSeen(event: Fields): number {
  return (
    parseTime(
      textAt(event, "series", "lastObservedTime") || text(event["lastTimestamp"]) || text(event["eventTime"]),
    ) ?? 0
  );
}

interface Layout {
  readonly date: number;
  readonly withHeaders: boolean;
  readonly remembered?: RememberedWidths;
}

function tableOf({ flags }: Session, events: readonly Fields[], { date, withHeaders, remembered }: Layout): string {
  const allNamespaces = boolFlag(flags, "all-namespaces");
  const headers = withHeaders ? `${allNamespaces ? "NAMESPACE\t" : ""}LAST SEEN\tTYPE\tREASON\tOBJECT\tMESSAGE\n` : "";
  const lines = events.map(
    (event) => `${allNamespaces ? `${textAt(event, "metadata", "namespace")}\t` : ""}${rowOf(event, date)}\n`,
  );
  return tabulate(headers + lines.join(""), TABLE_LAYOUT, remembered);
}

function rowOf(event: Fields, date: number): string {
  const object = `${textAt(event, "involvedObject", "kind")}/${textAt(event, "involvedObject", "name")}`;
  return `${intervalOf(event, date)}\t${text(event["type"])}\t${text(event["reason"])}\t${object}\t${text(event["message"]).trim()}`;
}

function intervalOf(event: Fields, date: number): string {
  const age = (value: unknown): string => ageOf(typeof value === "string" ? value : undefined, date);
  const first =
    event["firstTimestamp"] === undefined || event["firstTimestamp"] === null
      ? age(event["eventTime"])
      : age(event["firstTimestamp"]);
  const series = at(event, "series");
  if (series !== undefined && series !== null)
    return `${age(at(series, "lastObservedTime"))} (x${number(at(series, "count"))} over ${first})`;
  const count = number(event["count"]);
  return count > 1 ? `${age(event["lastTimestamp"])} (x${count} over ${first})` : first;
}

/** The watch delivers the existing events first. */
function* watchEvents(session: Session, path: string, query: Readonly<Record<string, string>>): CommandSteps<number> {
  const { flags } = session;
  const printer = textFlag(flags, "output") === "" ? undefined : yield* printerOf(session, { order: "as-is" });
  const remembered: RememberedWidths = { widths: [] };
  let withHeaders = !boolFlag(flags, "no-headers");
  return yield* eachEvent(session, { method: "GET", path, query }, function* show({ type, object }) {
    if (type === "DELETED" || !matchesTypes(object, listFlag(flags, "types"))) return;
    yield* print(
      printer === undefined
        ? tableOf(session, [object], { date: yield* now(), withHeaders, remembered })
        : printer.print({ apiVersion: "v1", kind: "Event", ...object }),
    );
    withHeaders = false;
  });
}
