// After etcd v3.6 etcdctl/ctlv3/command (alarm_command.go, defrag_command.go, snapshot_command.go, check.go).
import type { Alarm } from "../etcd/messages.ts";
import { rfc3339Micro } from "../formats/time.ts";
import { ask, askAt } from "./connection.ts";
import { endpointsOf, nowMillis } from "./endpoints.ts";
import { headerFields, headerJson } from "./print.ts";
import { badArgs, err, exitCodes, fail, flag, isSet, out, type Run, type Talk } from "./run.ts";
import { snapshotText } from "./snapshot-file.ts";
import { decimalId, humanBytes, jsonObject } from "./values.ts";

/** The exit code of a snapshot that was not saved. Source: pkg/cobrautl, ExitInterrupted. */
const INTERRUPTED = 5;

const GET = { kind: "alarm", action: "get", member: "", alarm: "NOSPACE" } as const;

export function* alarmList(run: Run): Talk<number> {
  if (run.args.length > 0) return yield* badArgs("alarm list command accepts no arguments");
  const answered = yield* ask(run, GET, "alarms");
  if (answered.kind === "failed") return yield* fail(answered.error);
  const { alarms, header } = answered.answer;
  if (run.format === "json") {
    const list = alarms.map((one) => `{"memberID":${decimalId(one.member)},"alarm":${ALARM_NUMBERS[one.alarm]}}`);
    const parts = alarms.length === 0 ? undefined : `[${list.join(",")}]`;
    yield* out(
      `${jsonObject([
        ["header", headerJson(header)],
        ["alarms", parts],
      ])}\n`,
    );
  } else if (run.format === "fields") {
    yield* out(
      headerFields(header) +
        alarms.map((one) => `"MemberID" : ${decimalId(one.member)}\n"AlarmType" : ${one.alarm}\n\n`).join(""),
    );
  } else yield* out(alarms.map(alarmLine).join(""));
  return exitCodes.ok;
}

const ALARM_NUMBERS = { NOSPACE: 1, CORRUPT: 2 } as const;

function alarmLine({ member, alarm }: Alarm): string {
  return `memberID:${decimalId(member)} alarm:${alarm} \n`;
}

export function* alarmDisarm(run: Run): Talk<number> {
  if (run.args.length > 0) return yield* badArgs("alarm disarm command accepts no arguments");
  const listed = yield* ask(run, GET, "alarms");
  if (listed.kind === "failed") return yield* fail(listed.error);
  for (const { member, alarm } of listed.answer.alarms) {
    const answered = yield* ask(run, { kind: "alarm", action: "deactivate", member, alarm }, "alarms");
    if (answered.kind === "failed") return yield* fail(answered.error);
    yield* out(answered.answer.alarms.map(alarmLine).join(""));
  }
  return exitCodes.ok;
}

export function* defrag(run: Run): Talk<number> {
  let failed = false;
  for (const endpoint of yield* endpointsOf(run)) {
    const answered = yield* askAt(run, endpoint, { question: { kind: "defragment" }, expected: "defragmented" });
    if (answered.kind === "failed") {
      failed = true;
      yield* err(`Failed to defragment etcd member[${endpoint}]. (${answered.error})\n`);
    } else yield* out(`Finished defragmenting etcd member[${endpoint}]\n`);
  }
  return failed ? exitCodes.error : exitCodes.ok;
}

export function* snapshotSave(run: Run): Talk<number> {
  const [path] = run.args;
  if (path === undefined || run.args.length > 1) return yield* badArgs("snapshot save expects one argument");
  if (run.endpoints.length > 1) {
    return yield* badArgs(
      "snapshot must be requested to one selected node, not multiple [" + run.endpoints.join(" ") + "]",
    );
  }
  const answered = yield* ask(run, { kind: "snapshot" }, "snapshot");
  if (answered.kind === "failed") return yield* fail(answered.error);
  const { backup } = answered.answer;
  const ts = rfc3339Micro(yield* nowMillis());
  const size = humanBytes(backup.sizeBytes);
  const endpoint = run.endpoints[0] ?? "";
  const log = (place: string, message: string, more: string): string =>
    `{"level":"info","ts":"${ts}",${place},"msg":"${message}"${more}}\n`;
  const at = (line: number): string => `"caller":"snapshot/v3_snapshot.go:${line}"`;
  const client = (line: number): string => `"logger":"client","caller":"v3/maintenance.go:${line}"`;
  yield* err(
    log(at(65), "created temporary db file", `,"path":"${path}.part"`) +
      log(client(212), "opened snapshot stream; downloading", "") +
      log(at(73), "fetching snapshot", `,"endpoint":"${endpoint}"`) +
      log(client(220), "completed snapshot read; closing", "") +
      log(at(88), "fetched snapshot", `,"endpoint":"${endpoint}","size":"${size}","took":"now"`),
  );
  const written = yield { kind: "write", path, text: snapshotText(backup) };
  if (written.kind === "denied") {
    yield* err(`Error: could not open ${path}.part (${written.message})\n`);
    return INTERRUPTED;
  }
  yield* err(log(at(97), "saved", `,"path":"${path}"`));
  yield* out(`Snapshot saved at ${path}\n`);
  return exitCodes.ok;
}

/** The workloads of `check perf`. Source: check.go checkPerfCfgMap: how many puts a second, by how many clients, for how many seconds. */
const LOADS: Readonly<Record<string, { readonly limit: number; readonly clients: number }>> = {
  s: { limit: 150, clients: 50 },
  m: { limit: 1000, clients: 200 },
  l: { limit: 8000, clients: 500 },
  xl: { limit: 15_000, clients: 1000 },
};
const CHECK_SECONDS = 60;

/**
 * Measures how long one put takes, and says what the rate of many clients must then be: clients wait for their own puts only, so the rate is theirs together,
 * and never above the limit of the workload. Not modelled: a standard deviation (every put takes equally long here), the progress bar.
 */
export function* checkPerf(run: Run): Talk<number> {
  const name = flag(run, "load");
  const load = LOADS[{ small: "s", medium: "m", large: "l", xLarge: "xl" }[name] ?? name];
  if (load === undefined) return yield* badArgs(`unknown load option ${name}`);
  const key = `${flag(run, "prefix")}probe`;
  const success = [{ kind: "put", key, value: "0".repeat(1024) }] as const;
  const began = yield* nowMillis();
  const written = yield* ask(run, { kind: "txn", compare: [], success, failure: [], isVerbose: true }, "transacted");
  if (written.kind === "failed") return yield* fail(written.error);
  const tookMillis = Math.max(1, (yield* nowMillis()) - began);
  yield* ask(
    run,
    { kind: "txn", compare: [], success: [{ kind: "delete", key }], failure: [], isVerbose: true },
    "transacted",
  );
  yield { kind: "sleep", millis: CHECK_SECONDS * 1000 };
  const rate = Math.min(load.limit, Math.floor((load.clients * 1000) / tookMillis));
  const isFast = rate >= load.limit * 0.9;
  const isQuick = tookMillis <= 500;
  yield* out(isFast ? `PASS: Throughput is ${rate} writes/s\n` : `FAIL: Throughput too low: ${rate} writes/s\n`);
  const slowest = (tookMillis / 1000).toFixed(6);
  yield* out(isQuick ? `PASS: Slowest request took ${slowest}s\n` : `Slowest request took too long: ${slowest}s\n`);
  yield* out("PASS: Stddev is 0.000000s\n");
  yield* out(isFast && isQuick ? "PASS\n" : "FAIL\n");
  if (isSet(run, "auto-defrag")) yield* defrag(run);
  return isFast && isQuick ? exitCodes.ok : exitCodes.error;
}
