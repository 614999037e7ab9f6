// Many guides still use the commands that etcd 3.6 removed. Source: etcd CHANGELOG-3.6.md.
import { type EtcdctlSteps, printErr } from "./context.ts";

/** Each removed form, and its replacement. */
const MOVED: readonly (readonly [RegExp, string])[] = [
  [/^etcdctl snapshot(?: \S+)* restore(?: |$)/, "etcdutl snapshot restore"],
  [/^etcdctl snapshot(?: \S+)* status(?: |$)/, "etcdutl snapshot status"],
  [/^etcdctl defrag .*--data-dir/, "etcdutl defrag"],
  [/^etcdutl snapshot(?: \S+)* save(?: |$)/, "etcdctl snapshot save"],
];

/** The real tools only print their help or an unknown flag. This notice is the workbook's own. */
export function* pointToOtherTool(command: string, args: readonly string[]): EtcdctlSteps<void> {
  const [, replacement] = MOVED.find(([pattern]) => pattern.test([command, ...args].join(" "))) ?? [];
  if (replacement !== undefined) yield* printErr(`workbook: etcd 3.6 removed this command; use ${replacement}\n`);
}
