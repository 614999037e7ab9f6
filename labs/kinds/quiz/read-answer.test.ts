import { expect, test } from "vitest";
import shared from "../../text/en.json" with { type: "json" };
import { formatFact } from "../../text/words.ts";
import type { QuestionRun } from "../../format/question-run.ts";
import { judgeTypedAnswer } from "./read-answer.ts";

const GREETING = "欢迎，请进。";
const CREATE = "kubectl create configmap site";
const FILE = "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: site }\ndata:\n  sign: （茶）\n  greeting: none\n";
const steps = ["kubectl get configmap site -o jsonpath={.data.greeting}"];
const mayChange = ["ConfigMap default/site"];

function commandFor(greeting: string): QuestionRun {
  const right = [`${CREATE} --from-literal=greeting=${greeting}`];
  return { steps, marks: [`^${greeting}$`], task: { mayChange, right, wrong: [] } };
}

function judged(run: QuestionRun, answer: string): readonly [verdict: string, advice?: string] {
  const { verdict, lookalike } = judgeTypedAnswer(run, answer);
  return lookalike === undefined ? [verdict.kind] : [verdict.kind, formatFact(lookalike, shared.phrases)];
}

test.each([
  ["–from-literal=greeting=hello", "right", "an en dash (–)"],
  ["—from-literal=greeting=hello –n default", "right", "dash"],
  ["——from-literal=greeting=hello", "right", "an em dash (—)"],
  ["－－from-literal=greeting=hello", "right", "a typographic dash (－)"],
  ["--from-literal=greeting=“hello”", "right", "a curly quote (“)"],
  ["--from-literal=greeting=ｈello", "right", "If you meant h,"],
  ["--from-literal\u00a0greeting=hello", "right", "a plain space"],
  ["--from-literal\u3000greeting=hello", "right", "a plain space"],
  ["--from-literal=greeting=hello –oyaml", "right", "an en dash"],
  ["–from-literal=greeting=bye", "wrong", "an en dash"],
])("with %s, the command is %s and the character is named", (flags, verdict, advice) => {
  expect(judged(commandFor("hello"), `${CREATE} ${flags}`)).toEqual([verdict, expect.stringContaining(advice)]);
});

test.each([
  [GREETING, `'${GREETING}'`, "right"],
  [GREETING, "再见，慢走！", "wrong"],
  [GREETING, "欢迎,请进.", "wrong"],
  ["9–17", "9–18", "wrong"],
  ["hello", "bye # “later”", "wrong"],
])("if %s is wanted, %s is %s as it was typed", (wanted, typed, verdict) => {
  expect(judged(commandFor(wanted), `${CREATE} --from-literal=greeting=${typed}`)).toEqual([verdict]);
});

test("Chinese text keeps its punctuation beside a look-alike character", () => {
  const answer = `${CREATE} --from-literal=greeting=“${GREETING}”`;
  expect(judged(commandFor(GREETING), answer)).toEqual(["right", expect.stringContaining("curly quote")]);
});

test("a command may be in Markdown's backticks", () => {
  expect(judged(commandFor("hello"), `\`${CREATE} --from-literal=greeting=hello\``)).toEqual(["right"]);
});

test("in a file, the line is named, and the given lines stay as they are", () => {
  const task = { file: "site.yaml", mustKeep: ["data.sign"], right: [{ none: GREETING }], wrong: [] };
  const fix = { files: { "site.yaml": FILE }, steps, marks: [GREETING], task };
  const advice = expect.stringMatching(/^Line 6 .* a full-width colon/);
  expect(judged(fix, FILE.replace(": none", `： ${GREETING}`))).toEqual(["right", advice]);
  expect(judged(fix, FILE.replace(": none", `：${GREETING}`))).toEqual(["right", advice]);
  expect(judged(fix, FILE.replace("none", "bye"))).toEqual(["wrong"]);
});
