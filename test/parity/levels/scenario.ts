// Runs a level's traffic and faults on the real nodes: node scenario.ts MOVES SECONDS
// It runs on worker-1's network, and prints the measures of pod-watch.ts and the seconds in which requests were lost.
import { exec, execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { send, startTraffic, type Traffic } from "../verdicts/traffic.ts";
import { sleep, stopwatch } from "../verdicts/trial.ts";
import type { RealMove } from "./moves.ts";
import { CONTROL_PORT, watchPods } from "./pod-watch.ts";

/** The first change of a run can come before the application listens. */
const CHANGE_ATTEMPTS_MAX = 15;
const DATABASE_PORT = 5432;

const [moves, seconds] = process.argv.slice(2, 4).map((argument): unknown => JSON.parse(argument)) as [
  RealMove[],
  number,
];
const ending = new AbortController();
const elapsed = stopwatch();
const watch = watchPods(elapsed, ending.signal);
const database = createServer((socket) => socket.on("error", () => socket.destroy()).end()).listen(DATABASE_PORT);
let client: { readonly from: number; readonly stop: () => Promise<Traffic> } | undefined;

await Promise.all([sleep(seconds), ...moves.map((move) => sleep(move.at).then(() => make(move)))]);
const measures = watch.measures();
const traffic = await client?.stop();
const from = client?.from ?? 0;
// The client sends for a little longer than the level lasts.
const lost = traffic?.lostDuring.map((range) => range.map((at) => at + from)).filter(([at = 0]) => at < seconds);
console.log(JSON.stringify({ ...(traffic && { requests: traffic.requests, lost }), ...measures }));
writeFileSync("lag", "0");
ending.abort();
process.exit(0);

async function make(move: RealMove): Promise<void> {
  switch (move.kind) {
    case "command":
      return void exec(move.line, (error) => error && console.error(error.message));
    case "lag":
      return writeFileSync("lag", String(move.millis));
    case "database":
      return void (move.isUp ? database.listen(DATABASE_PORT) : database.close());
    case "change":
      return change(move.pod, move.change);
    case "traffic": {
      const address = execFileSync("kubectl", ["get", "service", move.service, "-o", "jsonpath={.spec.clusterIP}"]);
      const url = `http://${address.toString()}:${move.port}/`;
      client = { from: move.at, stop: startTraffic(ending, { url, perSecond: move.perSecond }) };
    }
  }
}

/** As in the simulation, a change misses a container that is not running. */
async function change(pod: number, text: string): Promise<void> {
  const attempts = text.startsWith("start") ? CHANGE_ATTEMPTS_MAX : 1;
  for (let attempt = 0; attempt < attempts; attempt++) {
    const address = watch.pods()[pod]?.status.podIP;
    if (address !== undefined && (await send(`http://${address}:${CONTROL_PORT}/${text.replace(" ", "/")}`)).isOk)
      return;
    await sleep(0.2);
  }
}
