// The labs on termination, judged by the limits that their tasks state. Nothing delays kube-proxy on purpose.
import { sample, startBusyConnections, startTraffic } from "../traffic.ts";
import { containerOf, handIn, type Play, replacesPods, settle, sleep, until, urlOf } from "../trial.ts";

export const TERMINATION_PLAYS: Readonly<Record<string, Play>> = {
  async "termination/zero-lost-requests"(trial) {
    await handIn(trial);
    await settle(trial, 4);
    const stop = startTraffic(trial, { url: await urlOf(trial, "web"), perSecond: 40 });
    const isDone = await replacesPods(trial, "kubectl rollout restart deployment/web", 180);
    const traffic = await stop();
    return { survived: isDone && traffic.lost === 0, isDone, traffic };
  },

  async "termination/kept-connections"(trial) {
    await handIn(trial);
    await settle(trial, 2);
    const url = `${await urlOf(trial, "quotes")}/quote`;
    const stopVisitors = startTraffic(trial, { url, perSecond: 20 });
    const stopBilling = startTraffic(trial, { url, perSecond: 50, keepAlive: true });
    // The pool of `billing` has idle connections too. This control has none, as the lab assumes, and decides nothing.
    const stopControl = startBusyConnections(trial, url);
    await sleep(8);
    const isDone = await replacesPods(trial, "kubectl rollout restart deployment/quotes", 90);
    const [visitors, billing, neverIdle] = await Promise.all([stopVisitors(), stopBilling(), stopControl()]);
    const exitCodes = trial.deleted.map((pod) => containerOf(pod)?.state?.terminated?.exitCode);
    const survived = isDone && visitors.lost + billing.lost === 0 && !exitCodes.includes(137);
    return { survived, isDone, exitCodes, visitors, billing, neverIdle };
  },

  async "termination/deaf-pid-one"(trial) {
    await handIn(trial);
    await settle(trial, 1);
    const replies = await sample(`http://${trial.pods()[0]?.status.podIP}:8080`, 10);
    await trial.shell("kubectl delete pod app --wait=false");
    await until(() => trial.pods()[0]?.metadata.deletionTimestamp !== undefined, 30);
    const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = trial.pods()[0]?.metadata ?? {};
    await until(() => trial.deleted.length > 0, 90);
    const { exitCode, finishedAt } = containerOf(trial.deleted[0])?.state?.terminated ?? {};
    const seconds =
      (Date.parse(String(finishedAt)) - Date.parse(String(deletionTimestamp))) / 1000 + deletionGracePeriodSeconds;
    return {
      survived: replies["app"] === 10 && exitCode === 0 && seconds >= 4 && seconds <= 8,
      exitCode,
      seconds,
      replies,
    };
  },
};
