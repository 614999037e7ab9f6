import { exec, requestsSince } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { Measure } from "../../../runtime/protocol/lab-picture.ts";
import type { PictureRun, Reader } from "../contract.ts";
import { outputLinesOf } from "../reading/commands.ts";
import { countWhere } from "../reading/measures.ts";
import { untilChanged } from "../reading/sampling.ts";
import type { Decision, Road, TrialsContent } from "./model.ts";
import { policyDecision } from "./policies.ts";
import { type Question, roleDecision } from "./roles.ts";
import { type Tried, triedIn } from "./run-trials.ts";

export const trialsReader: Reader<"trials", TrialsContent> = {
  read: (run, options) => ({ data: untilChanged(run, options, () => read(run, options)) }),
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
  const wrong = tried.findIndex(({ mark }) => !mark.isGood);
  const culprit = run.moment === "failed" && wrong >= 0 ? wrong : undefined;
  const hidesRules = run.moment === "live" && options.diagnosis === true && wrong >= 0;
  const trials = tried.map((one, index): Road => {
    const { mark } = one;
    // A command that fails was refused, whatever the reason.
    const outcome = mark.kind === "command" && mark.outcome === "failed" ? "stopped" : mark.outcome;
    if (hidesRules || outcome === "hidden") return { ...mark, outcome, decider: "" };
    const { sign, ...decision } = decisionOf(one);
    const gate = one.trial.gate ?? options.gate;
    const decider = outcome === "stopped" && gate !== undefined ? gate : decision.decider;
    if (index !== culprit) return { ...mark, outcome, decider };
    const why = one.trial.why === undefined ? "" : outputLinesOf(one.world, one.trial.why).join("\n");
    return { ...mark, outcome, decider, sign: why === "" ? sign : { title: gate ?? "", rules: [], text: why } };
  });
  return { gate: options.gate, trials, culprit };
}

function decisionOf(tried: Tried): Decision {
  const { world, mark, trial } = tried;
  // A command can stand for a connection whose Pods' names are not known.
  const isConnection = mark.kind === "connection" || (mark.from.kind === "pod" && /^:\d+$/.test(mark.label));
  if (isConnection || mark.kind === "ping") return policyDecision(world, mark);
  const question = questionOf(tried);
  if (question !== undefined) return roleDecision(world, question, mark.outcome === "passed");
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
  return verb === undefined || user === undefined ? undefined : { user, verb, resource, namespace };
}

function measures({ trials: all }: TrialsContent): readonly Measure[] {
  const trials = all.filter(({ outcome }) => outcome !== "hidden");
  const isAll = (kind: Road["kind"]): boolean => trials.every((trial) => trial.kind === kind);
  const otherwise = isAll("request") ? "requests" : "trials";
  const kind = isAll("connection") ? "connections" : otherwise;
  return trials.length === 0 ? [] : [countWhere(kind, trials, ({ isGood }) => isGood)];
}
