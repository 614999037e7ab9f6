// Validates the shape of faults and API requests in a stored or shared history.
import type { Fault } from "@workbook/engine";
import { isRecord } from "./record.ts";

/** The fields that each fault needs. `#` marks a number, `[` a list and `{` a mapping; `?` allows any value; the others are text. */
const FAULT_FIELDS: Readonly<Record<Fault["kind"], string>> = {
  kill: "process",
  restart: "process",
  pause: "process",
  resume: "process",
  disk: "process",
  "crash-host": "host",
  "boot-host": "host",
  clock: "host",
  "start-etcd": "host",
  "crash-site": "site",
  "boot-site": "site",
  "crash-city": "city",
  "boot-city": "city",
  cut: "id from to",
  reject: "id from to",
  slow: "id from to #delayMillis",
  heal: "id",
  unreliable: "id ?from ?to #lossPerMille #jitterMillis",
  lag: "id ?from ?to #addedMillis",
  partition: "id [between",
  "cut-sites": "id [between",
  message: "#order fate",
  outside: "name condition",
  "promote-database": "name",
  "point-name": "name {to",
  container: "namespace pod change",
  "node-load": "node",
  "shut-down": "node",
  "node-file": "node path",
  manifest: "node file",
  command: "line",
  "skip-time": "#millis",
  traffic: "client.name {client.to client.exchange.kind #client.ratePerSecond",
  "end-traffic": "name",
  "shop-customers": "customers.name",
  "shop-pace": "name",
};

export function isFault(value: unknown): boolean {
  const fields = Object.entries(FAULT_FIELDS).find(([kind]) => isRecord(value) && kind === value["kind"])?.[1];
  return fields !== undefined && hasFields(value, fields);
}

export function isRequest(input: Readonly<Record<string, unknown>>): boolean {
  const isAnonymous = (input["as"] ?? null) === null;
  return hasFields(input, "request.method request.path") && (isAnonymous || hasFields(input, "as.user [as.groups"));
}

function hasFields(value: unknown, fields: string): boolean {
  return fields.split(" ").every((field) => {
    const path = field.replace(/^\W/, "").split(".");
    const found = path.reduce((inner, key) => (isRecord(inner) ? inner[key] : undefined), value);
    if (field.startsWith("?")) return (found ?? null) !== null;
    if (field.startsWith("[")) return Array.isArray(found);
    if (field.startsWith("{")) return isRecord(found);
    return typeof found === (field.startsWith("#") ? "number" : "string");
  });
}
