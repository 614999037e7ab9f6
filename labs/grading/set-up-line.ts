// A line of a lab's set-up is a command. The set-up of a generated lab can also let quiet time pass, start
// the customers of the tea shop or change their pace, and write the manifests of live objects.
import { exec, inject, type ShopCustomers, type World } from "@workbook/engine";
import { exportManifests, type ManifestExport } from "./export-manifests.ts";

const SKIP_LINE = /(?:^|\n)true skip-quiet-seconds (\d{1,7})( with-logs)?$/;
const CUSTOMERS_LINE = /^true start-customers '(\{.*\})'$/;
const PACE_COMMAND = /(?:^|\n)true order-every-seconds ([\w-]+) ([\d.]+)$/;
const EXPORT_COMMAND = /^true export-manifests '([^']*)'/;

/** The line that lets this time pass. It is also a command, so that each line of a set-up is recorded as one. */
export function skipLine(seconds: number, { hasLogs }: { readonly hasLogs?: boolean } = {}): string {
  return `true skip-quiet-seconds ${seconds}${hasLogs === true ? " with-logs" : ""}`;
}

export function customersLine(customers: ShopCustomers): string {
  return `true start-customers '${JSON.stringify(customers)}'`;
}

/** Ends a line. */
export function paceLine(name: string, everySeconds: number): string {
  return `true order-every-seconds ${name} ${everySeconds}`;
}

/** Begins a line, whose other commands then find the files. */
export function exportLine(manifests: ManifestExport): string {
  return `true export-manifests '${JSON.stringify(manifests)}'`;
}

export function runSetUpLine(start: World, line: string): ReturnType<typeof exec> {
  const manifests = EXPORT_COMMAND.exec(line)?.[1];
  const world = manifests === undefined ? start : exportManifests(start, JSON.parse(manifests) as ManifestExport);
  const result = exec(world, line);
  const settings = CUSTOMERS_LINE.exec(line)?.[1];
  if (settings !== undefined) {
    const customers = JSON.parse(settings) as ShopCustomers;
    return { ...result, world: inject(result.world, { kind: "shop-customers", customers }) };
  }
  const [, name, pace] = PACE_COMMAND.exec(line) ?? [];
  if (name !== undefined)
    return { ...result, world: inject(result.world, { kind: "shop-pace", name, everySeconds: Number(pace) }) };
  const [, seconds, withLogs] = SKIP_LINE.exec(line) ?? [];
  if (seconds === undefined) return result;
  const logs = withLogs === undefined ? {} : { hasLogs: true };
  return { ...result, world: inject(result.world, { kind: "skip-time", millis: Number(seconds) * 1000, ...logs }) };
}
