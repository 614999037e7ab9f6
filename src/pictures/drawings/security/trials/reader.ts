import { exec, requestsSince } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { Measure } from "../../../../runtime/protocol/lab-picture.ts";
import type { PictureRun, Reader } from "../../contract.ts";
import { outputLinesOf } from "../../reading/commands.ts";
import { countWhere } from "../../reading/measures.ts";
import { untilChanged } from "../../reading/sampling.ts";
import { findSubject } from "../../reading/told.ts";
import type { Decision, Road, TrialsContent } from "./model.ts";
import { policyDecision } from "./policies.ts";
import { type Question, roleDecision } from "./roles.ts";
import { type Tried, triedIn } from "./run-trials.ts";

export const trialsReader: Reader<"trials", TrialsContent> = {
  read: (run, options) => ({ data: untilChanged(run, options, (current) => read(current, options)) }),
  showsTrouble: ({ trials }) => trials.some(({ isGood }) => !isGood),
  measures,
  pair: (before, after) => {
    const trials = after.trials.map((trial, index) => ({
      ...trial,
      wasRepaired: before.trials[index]?.isGood === false,
    }));
    return [before, { ...after, trials }];
  },
};

function read(run: PictureRun, options: PictureOptions["trials"]): TrialsContent {
  const tried = triedIn(run, options);
  const roads = tried.map((one): Road => {
    const { mark, cover } = one;
    // A command that fails was refused, whatever the reason.
    const outcome = mark.kind === "command" && mark.outcome === "failed" ? "stopped" : mark.outcome;
    if (outcome === "hidden" || (cover && !mark.isGood)) return { ...mark, outcome, decider: "", cover };
    const { sign, ...decision } = decisionOf(one, tried);
    const decider = outcome === "stopped" ? (one.trial.gate ?? options.gate ?? decision.decider) : decision.decider;
    return { ...mark, outcome, decider, sign };
  });
  // A later trial belongs to a later step, and is explained only in place of its "?".
  const faulty = roads.filter(({ isGood, cover }) => !isGood && !cover);
  const subject = findSubject(run.told, faulty, ({ from, to, label }) => [from.name, to.name, label]);
  const explained = roads.findIndex((road) => road === subject);
  const culprit = run.moment === "passed" || roads[explained]?.sign === undefined ? undefined : tried[explained];
  const trials = roads.map(({ sign, ...road }, index) =>
    culprit && index === explained ? { ...road, sign: explain(culprit, run, options, sign) } : road,
  );
  return { gate: options.gate, trials, culprit: culprit && explained };
}

/** What the learner has found, and in a failed run the output of `why`. */
function explain(
  { world, trial, found }: Tried,
  { moment }: PictureRun,
  { gate = "" }: PictureOptions["trials"],
  sign: Road["sign"],
): Road["sign"] {
  const why = moment === "failed" && trial.why !== undefined ? outputLinesOf(world, trial.why) : [];
  // The rules that decided say more than the value of a fact.
  const facts = sign?.rules.length === 0 ? found : [];
  const text = [...why, ...facts.flatMap(({ evidence }) => evidence || [])].join("\n");
  return text === "" ? sign : { title: why.length > 0 ? (trial.gate ?? gate) : "", rules: [], text };
}

function decisionOf(tried: Tried, all: readonly Tried[]): Decision {
  const { world, mark } = tried;
  // A command can stand for a connection whose Pods' names are not known.
  const isConnection = mark.kind === "connection" || (mark.from.kind === "pod" && /^:\d+$/.test(mark.label));
  if (isConnection || mark.kind === "ping")
    return policyDecision(
      world,
      mark,
      all.map((one) => one.mark),
    );
  const question = questionOf(tried);
  return question === undefined ? replyDecision(tried) : roleDecision(world, question, mark.outcome === "passed");
}

function replyDecision({ world, mark, trial }: Tried): Decision {
  const plain = { title: "", rules: [] };
  if (trial.request === undefined) return { decider: mark.reply ?? "", sign: { ...plain, text: mark.reply } };
  if (mark.outcome === "passed") return { decider: "", sign: { ...plain, remark: "open" } };
  const refusal = requestsSince(world, exec(world, trial.request).world).findLast(({ message }) => message !== "");
  const message = refusal?.message.replace(/^.*? is (?:forbidden|invalid): (?:: )?/, "") ?? "";
  const decider = REFUSERS.map((pattern) => pattern.exec(message)?.[1]).find((name) => name !== undefined) ?? "";
  return { decider, sign: { ...plain, title: decider, text: message } };
}

const REFUSERS = [/ValidatingAdmissionPolicy '([^']+)/, /webhook "([^"]+)/, /(PodSecurity)/, /(quota)/];

function questionOf({ trial: { request = "", permissions }, mark }: Tried): Question | undefined {
  if (permissions !== undefined) {
    const [verb = "*", resource = "*"] = mark.label.split(" ");
    const user = permissions.of?.[0]?.replace(/^\w+ /, "") ?? mark.from.name;
    return { user, verb, resource: resource.replace(/\..*/, ""), namespace: "*" };
  }
  const [, verb, resource = ""] = /can-i ([^-\s]\S*) ([\w*-]+)/.exec(request) ?? [];
  const user = /--as[= ](\S+)/.exec(request)?.[1];
  const namespace = /(?:-n|--namespace)[= ](\S+)/.exec(request)?.[1] ?? "default";
  if (verb === undefined || user === undefined) return undefined;
  return { user, verb, resource: withSubresource(resource, request), namespace };
}

function withSubresource(resource: string, request: string): string {
  const subresource = /--subresource[= ](\S+)/.exec(request)?.[1];
  return subresource === undefined ? resource : `${resource}/${subresource}`;
}

function measures({ trials: all }: TrialsContent): readonly Measure[] {
  const trials = all.filter(({ outcome }) => outcome !== "hidden");
  const isAll = (kind: Road["kind"]): boolean => trials.every((trial) => trial.kind === kind);
  const otherwise = isAll("request") ? "requests" : "trials";
  const kind = isAll("connection") ? "connections" : otherwise;
  return trials.length === 0 ? [] : [countWhere(kind, trials, ({ isGood }) => isGood)];
}
