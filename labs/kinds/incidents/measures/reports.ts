// Healthy means that the tea shop's last delivered report is never older than the shape's limit. A manual run lowers that
// age too, so the grade waits for runs that the schedule starts. It wants two, because a repair may make room for only one.
import { advance, exec, type Millis, shopReportsOf, type World } from "@workbook/engine";
import { type Gauge, sampleGauge } from "../gauge.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";
import { substitute } from "../../../scenario/placeholders.ts";
import type { Application } from "../application.ts";
import { replacePods, waitForWorkloads, withWorkloads } from "../workloads.ts";
import type { Examination, Measure, Subject } from "./measure.ts";
import { findFailedOrder, limitOf, ordersNamed, placeOrders, withoutCustomers } from "./shop-orders.ts";

export const reports: Measure = { examine, gaugeOf };

/** A CronJob names each Job after its scheduled minute, and the Job adds five characters for a Pod. */
const SCHEDULED_POD = /-\d{8}-[a-z0-9]{5}$/;
const POLL_MILLIS = 20_000;
/** A run that began before the repair may need this long to give up its connection. */
const EARLIER_RUN_MILLIS = 140_000;

type Trial = Pick<Examination, "world" | "problem">;

function examine({ application, start }: Subject, repaired: World): Examination {
  const ready = waitForWorkloads(withoutCustomers(repaired, application), application);
  const first = waitForReport(ready, application, limitOf(application) + EARLIER_RUN_MILLIS);
  const { world, problem } =
    first.problem === undefined
      ? tryApplication(first.world, application, { name: "check", absence: "report-not-repeated" })
      : first;
  return {
    world,
    problem: withWorkloads(problem, world, application),
    findProblemAfterRestart: (commands) => {
      const replaced = replacePods(world, application, commands);
      if (replaced.problem !== undefined) return replaced.problem;
      const after = tryApplication(replaced.world, application, { name: "restarted", absence: "no-report" });
      const found = after.problem ?? findMissingOrders([world, after.world], application);
      return found && phrase("after-restart", { problem: found });
    },
    findLoss: () => findMissingOrders([start, world], application),
  };
}

function deliveredIn(world: World, { namespaces: [namespace = ""] }: Application): ReturnType<typeof shopReportsOf> {
  return shopReportsOf(world, namespace).filter(({ url }) => url !== "");
}

function waitForReport(start: World, application: Application, millis: Millis, absence = "no-report"): Trial {
  const { now } = start.simulation;
  let world = start;
  while (world.simulation.now < now + millis) {
    world = advance(world, { for: POLL_MILLIS });
    const isDelivered = deliveredIn(world, application).some(({ at, pod }) => at > now && SCHEDULED_POD.test(pod));
    if (isDelivered) return { world, problem: undefined };
  }
  return { world, problem: phrase(absence, { minutes: Math.floor(millis / 60_000) }) };
}

/** Waits for the next report, and places an order. `absence` is the phrase for a report that does not come. */
function tryApplication(
  start: World,
  application: Application,
  { name, absence }: Readonly<Record<"name" | "absence", string>>,
): Trial {
  const report = waitForReport(start, application, limitOf(application), absence);
  const world = placeOrders(report.world, application, { name, orders: 1 });
  return { world, problem: report.problem ?? findFailedOrder(ordersNamed(world, application, name)) };
}

/** While the database cannot be read, nothing counts as lost. */
function findMissingOrders([before, after]: readonly [World, World], { variables }: Application): Fact | undefined {
  const referencesIn = (world: World): readonly string[] | undefined => {
    const { exitCode, stdout } = exec(world, substitute('<<psql>> -Atc "SELECT reference FROM orders"', variables));
    return exitCode === 0 ? stdout.split("\n") : undefined;
  };
  const remaining = referencesIn(after);
  const count = referencesIn(before)?.filter((reference) => remaining?.includes(reference) === false).length ?? 0;
  return count === 0 ? undefined : phrase("orders-missing", { count });
}

/** The value is the age of the last delivered report, also if it came from a manual run. */
function gaugeOf(application: Application, world: World, origin: Millis): Gauge {
  const times = deliveredIn(world, application).map(({ at }) => at);
  const to = world.simulation.now;
  return sampleGauge({
    measure: "reports",
    limit: limitOf(application),
    from: times[0] ?? to,
    to,
    origin,
    read: (at) => ({ value: at - (times.findLast((time) => time <= at) ?? at), counts: {} }),
  });
}
