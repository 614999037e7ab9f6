import { type Cidr, countPlan, overlaps, parseCidr, type PlanCounts, specialBlockOf } from "@workbook/engine";
import { fromTheStart } from "../../../checks/temporal.ts";
import type { Evaluator, Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Facts, phrase } from "../../../model/phrase.ts";
import { CIDR_PLAN } from "./requirements.ts";

/** How a message names a range. */
const RANGE_LABELS = {
  nodes: (cidr: string) => phrase("nodes", { cidr }),
  pods: (cidr: string) => phrase("pods", { cidr }),
  services: (cidr: string) => phrase("services", { cidr }),
  office: (cidr: string) => phrase("office", { cidr }),
  vpn: (cidr: string) => phrase("vpn", { cidr }),
};

export const code: LabCode = {
  checks: {
    "no-overlap": planCheck("no-overlap", findOverlap),
    private: planCheck("private", ({ answers }) => {
      const publicRange = (["nodes", "pods", "services"] as const).find((name) => !isPrivate(answers[name]));
      return publicRange === undefined ? undefined : { range: RANGE_LABELS[publicRange](answers[publicRange]) };
    }),
    "enough-nodes": planCheck("enough-nodes", ({ counts }) => {
      const room = Math.min(counts.nodeBlocks, counts.nodeAddresses);
      const what = counts.nodeBlocks <= counts.nodeAddresses ? phrase("blocks") : phrase("addresses");
      return room >= CIDR_PLAN.nodes ? undefined : { room, what };
    }),
    "enough-pods": planCheck("enough-pods", ({ counts }) =>
      counts.podsPerNode >= CIDR_PLAN.pods ? undefined : { room: counts.podsPerNode },
    ),
    "enough-services": planCheck("enough-services", ({ counts }) =>
      counts.services >= CIDR_PLAN.services ? undefined : { room: counts.services },
    ),
  },
  diagnoses: [
    {
      reason: "in-the-office",
      checks: ["no-overlap"],
      misconception: "ip-classes/private-never-clashes",
      fits: (_, { facts }) => facts["otherId"] === "office",
    },
    {
      reason: "in-the-vpn",
      checks: ["no-overlap"],
      misconception: "ip-classes/private-never-clashes",
      fits: (_, { facts }) => facts["otherId"] === "vpn",
    },
    {
      reason: "all-addresses",
      checks: ["enough-pods"],
      misconception: "ip-classes/every-address-is-a-host",
      fits: (_, { facts }) => Number(facts["room"]) >= CIDR_PLAN.pods / 2,
    },
  ],
};

interface Answers {
  readonly nodes: string;
  readonly pods: string;
  readonly services: string;
}

interface Plan {
  readonly answers: Answers;
  readonly counts: PlanCounts;
}

/** Applies a rule to the learner's plan. The check also fails if the plan cannot be parsed. */
function planCheck(id: string, rule: (plan: Plan) => Facts | undefined): Evaluator {
  return fromTheStart((evidence) => {
    const plan = planIn(evidence);
    if ("reason" in plan) return plan;
    const facts = rule(plan);
    return facts === undefined ? undefined : { kind: "failed", reason: id, facts };
  });
}

function planIn({ submission }: Evidence): Plan | Failure {
  const text = (name: string): string => String(submission.answers[name] ?? "").trim();
  const answers = { nodes: text("nodes"), pods: text("pods"), services: text("services") };
  const nodeMask = Number(text("mask").replace("/", ""));
  if (Object.values(answers).includes("") || text("mask") === "")
    return { kind: "failed", reason: "unanswered", facts: {} };
  const counts = countPlan({ ...answers, nodeMask });
  if (counts !== undefined) return { answers, counts };
  const form = phrase("form");
  const answered = `${answers.nodes}, ${answers.pods}, ${answers.services}, /${text("mask")}`;
  return { kind: "failed", reason: "unreadable", facts: { form, answered } };
}

/** Finds a planned range that overlaps another one or an existing network. */
function findOverlap({ answers }: Plan): Facts | undefined {
  const ranges = Object.entries({ ...answers, ...CIDR_PLAN.networks }).map(([id, cidr]) => ({
    id,
    name: RANGE_LABELS[id as keyof typeof RANGE_LABELS](cidr),
    cidr: parseCidr(cidr) as Cidr,
  }));
  for (const [index, range] of ranges.entries()) {
    const other = ranges.slice(index + 1).find((next) => overlaps(range.cidr, next.cidr));
    if (other !== undefined && index < Object.keys(answers).length)
      return { range: range.name, other: other.name, otherId: other.id };
  }
  return undefined;
}

/** Whether a range lies in private or shared space from its first to its last address. */
function isPrivate(text: string): boolean {
  const [ip] = text.split("/");
  const block = specialBlockOf(ip);
  const cidr = parseCidr(text);
  const blockCidr = block === undefined ? undefined : parseCidr(block.cidr);
  if (cidr === undefined || blockCidr === undefined) return false;
  return (
    ["private use", "shared address space"].includes(block?.name ?? "") && cidr.prefixLength >= blockCidr.prefixLength
  );
}
