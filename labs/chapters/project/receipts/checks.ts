// The stage's two background jobs: a worker sends a receipt for each order, and a CronJob sends a report to the warehouse.
// Each must be on time, and a report must not hang when the warehouse does.
import { shopHealthOf, type Stored } from "@workbook/engine";
import { ruleFailure } from "../../../checks/objects.ts";
import { always, atTheEnd } from "../../../checks/temporal.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { allPodsIn, SERVERS, shopFailure } from "../shop.ts";

/** Two minutes, and the time that a report takes to start and to finish. */
const REPORT_SECONDS = 135;
const RECEIPT_SECONDS = 30;
const WAREHOUSE = "http://192.0.2.25/reports";

const DEADLINES = { receiptSeconds: RECEIPT_SECONDS, reportSeconds: REPORT_SECONDS };

export const code: LabCode = {
  // The drawing `shop` gets these as its option `limits`.
  limits: { limits: DEADLINES },
  checks: {
    receipts: always(findMissingReceipt),
    "report-hangs": always(findHungReport),
    report: atTheEnd(findMissingReport),
  },
};

function findMissingReceipt({ world, isOver }: Evidence): Failure | undefined {
  const { orders, receipts } = shopHealthOf(world);
  if (orders.accepted === 0 && !isOver) return undefined;
  const reason = receipts.lost > 0 ? "receipts/lost" : "receipts";
  return shopFailure(world, reason, { receipts: { maxSeconds: RECEIPT_SECONDS } }, SERVERS);
}

function findHungReport(evidence: Evidence): Failure | undefined {
  const pods = allPodsIn(evidence.world).filter(({ metadata }) => metadata.ownerReferences?.[0]?.kind === "Job");
  if (evidence.isOver && countJobs(evidence) === 0) return ruleFailure("report-hangs/none");
  const hung = pods.find((pod) => pod.status.phase === "Running" && secondsOf(pod, evidence) > REPORT_SECONDS);
  if (hung === undefined) return undefined;
  return ruleFailure("report-hangs", { pod: hung.metadata.name, seconds: secondsOf(hung, evidence) });
}

/** For how long the Pod has existed on this day. */
function secondsOf({ metadata }: Stored.Pod, { world, lines, forkedAt }: Evidence): number {
  const created = lines.find(({ reason, object }) => reason === "ObjectCreated" && object?.uid === metadata.uid);
  return Math.floor((world.simulation.now - (created?.at ?? forkedAt)) / 1000);
}

function countJobs({ lines }: Evidence): number {
  return lines.filter(({ reason, object }) => reason === "ObjectCreated" && object?.kind === "Job").length;
}

/** A rarer schedule may be due just before the end of the day, so a fresh report alone proves too little. */
function findMissingReport(evidence: Evidence): Failure | undefined {
  const count = countJobs(evidence);
  if (count < 2) return ruleFailure("report/schedule", { count });
  return shopFailure(evidence.world, "report", { report: { maxSeconds: REPORT_SECONDS, url: WAREHOUSE } }, ["report"]);
}
