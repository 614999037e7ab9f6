// The labs on probes, judged by the limits that their tasks state.
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { lastLossOf, send, startTraffic } from "../traffic.ts";
import {
  areReady,
  containerOf,
  handIn,
  isReady,
  type Play,
  restartsIn,
  settle,
  sleep,
  stopwatch,
  type Trial,
  until,
  urlOf,
} from "../trial.ts";

const OUTAGE_SECONDS = 90;
const START_SECONDS = 200;
const RECORDER_ADDRESS = "192.168.64.5";

export const PROBES_PLAYS: Readonly<Record<string, Play>> = {
  async "probes/database-down"(trial) {
    const database = createServer((socket) => socket.destroy()).unref();
    await once(database.listen(0, RECORDER_ADDRESS), "listening");
    const { port } = database.address() as AddressInfo;
    trial.write({ "database.yaml": databaseAt(port) });
    await trial.shell("kubectl create -f database.yaml");
    await handIn(trial);
    await settle(trial, 4);
    const stop = startTraffic(trial, { url: await urlOf(trial, "api"), perSecond: 4 });
    database.close();
    await sleep(30);
    const stillReady = trial.pods().filter(isReady).length;
    await sleep(OUTAGE_SECONDS - 30);
    database.listen(port, RECORDER_ADDRESS);
    await sleep(20);
    const traffic = await stop();
    const restarts = restartsIn(trial);
    if (restarts > 0) return { survived: false, restarts, stillReady, traffic };
    const hangSeconds = await secondsToReplaceHang(trial);
    const survived = stillReady === 0 && lastLossOf(traffic) <= OUTAGE_SECONDS + 10 && hangSeconds <= 60;
    return { survived, restarts, stillReady, hangSeconds, traffic };
  },

  async "probes/slow-starter"(trial) {
    await handIn(trial);
    await until(() => containerOf(trial.pods()[0])?.state?.running !== undefined, 120);
    const elapsed = stopwatch();
    await until(() => areReady(trial, 1) || restartsIn(trial) > 0, START_SECONDS + 30);
    const start = { seconds: elapsed(), restarts: restartsIn(trial) };
    if (start.restarts > 0 || !areReady(trial, 1)) return { survived: false, ...start };
    const hangSeconds = await secondsToReplaceHang(trial);
    return { survived: hangSeconds <= 30, ...start, hangSeconds };
  },
};

async function secondsToReplaceHang(trial: Trial): Promise<number> {
  await send(`http://${trial.pods()[0]?.status.podIP}:8080/hang`);
  const elapsed = stopwatch();
  await until(() => restartsIn(trial) > 0, 90);
  return elapsed();
}

function databaseAt(port: number): string {
  return `---
{ apiVersion: v1, kind: Service, metadata: { name: database }, spec: { ports: [{ port: 5432 }] } }
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { name: database, labels: { kubernetes.io/service-name: database } }
addressType: IPv4
ports: [{ port: ${port} }]
endpoints: [{ addresses: [${RECORDER_ADDRESS}] }]`;
}
