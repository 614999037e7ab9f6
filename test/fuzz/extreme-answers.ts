// Answers that differ from a lab's reference in one extreme number or range.
import { type Lab, starterOf, type Submission } from "@workbook/labs";
import { createFuzzRandom } from "./random.ts";

export interface ExtremeAnswer {
  readonly name: string;
  readonly submission: Submission;
}

const ADDRESS = String.raw`\d+\.\d+\.\d+\.\d+`;

/** The first pattern that matches decides. Every place gets the first of its values, and a seeded sample of the others. */
const KINDS: readonly (readonly [pattern: string, values: readonly string[]])[] = [
  [String.raw`${ADDRESS}/\d+`, ["0.0.0.0/0", "10.0.0.0/8", "128.0.0.0/1", "240.0.0.0/4", "10.0.0.0/32"]],
  [`${ADDRESS}(?:[-,])${ADDRESS}`, ["0.0.0.1~255.255.255.254", "10.0.0.1~10.255.255.254", "255.255.255.255~0.0.0.0"]],
  [ADDRESS, ["255.255.255.255", "0.0.0.0"]],
  // The first two are the most Pods that a level and a lab accept.
  [String.raw`(?<=(?:[rR]eplica(?:s|Count)|parallelism)(?:=|: ))\d+`, ["100", "300", "9999", "2147483647"]],
  // A number may have a unit, but is no part of a name or a version.
  [
    String.raw`(?<![\w.])(?<!\w-)\d+(?![\d.])`,
    ["2147483647", "0", "-1", "999", "65535", "99999999", "9007199254740993", "9".repeat(30)],
  ],
];

const PLACE = new RegExp(KINDS.map(([pattern]) => `(${pattern})`).join("|"), "g");

const SAMPLE = { places: 12, values: 3 };

export function extremeAnswers(lab: Lab, seed: number): readonly ExtremeAnswer[] {
  const random = createFuzzRandom(seed, lab.id);
  const sample = <Item>(items: readonly Item[], count: number): readonly Item[] =>
    items
      .map((item) => ({ item, order: random.below(1_000_000) }))
      .toSorted((one, other) => one.order - other.order)
      .slice(0, count)
      .map(({ item }) => item);
  const places = textsOf(lab).flatMap((text) => [...text.text.matchAll(PLACE)].map((match) => ({ ...text, match })));
  const askedFor = places.filter(({ text, match, isAskedFor }) => isAskedFor(lineAt(text, match.index)));
  // A lab that asks for no number still gets one.
  return (askedFor.length > 0 ? sample(askedFor, SAMPLE.places) : sample(places, 1)).flatMap(
    ({ where, text, match, answerWith }) => {
      const [first = "", ...others] = KINDS.find((_, kind) => match[kind + 1] !== undefined)?.[1] ?? [];
      return [first, ...sample(others, SAMPLE.values)].map((pattern) => {
        const value = pattern.replace("~", /[-,]/.exec(match[0])?.[0] ?? "");
        const changed = text.slice(0, match.index) + value + text.slice(match.index + match[0].length);
        return { name: `${where}: ${lineAt(changed, match.index).slice(0, 200)}`, submission: answerWith(changed) };
      });
    },
  );
}

interface AnswerText {
  readonly where: string;
  readonly text: string;
  readonly isAskedFor: (line: string) => boolean;
  readonly answerWith: (text: string) => Submission;
}

/** A level invites changes to its whole file. Another lab asks for the lines that its reference changes. */
function textsOf(lab: Lab): readonly AnswerText[] {
  const { solution, level } = lab;
  const files = Object.entries(solution.files).map(([path, text]): AnswerText => {
    const given = level === undefined ? (starterOf(lab).files[path] ?? "").split("\n").map((line) => line.trim()) : [];
    return {
      where: path,
      text,
      isAskedFor: (line) => !given.includes(line) && !line.startsWith("#"),
      answerWith: (changed) => ({ ...solution, files: { ...solution.files, [path]: changed } }),
    };
  });
  const commands = solution.commands.map((text, index): AnswerText => ({
    where: `command ${index + 1}`,
    text,
    isAskedFor: () => true,
    answerWith: (changed) => ({ ...solution, commands: solution.commands.with(index, changed) }),
  }));
  const answers: AnswerText = {
    where: "answers",
    text: JSON.stringify(solution.answers, undefined, 1),
    isAskedFor: () => true,
    answerWith: (changed) => ({ ...solution, answers: JSON.parse(changed) as Submission["answers"] }),
  };
  const pause: AnswerText = {
    where: "a first command",
    text: "sleep 1",
    isAskedFor: () => false,
    answerWith: (changed) => ({ ...solution, commands: [changed, ...solution.commands] }),
  };
  return [...files, ...commands, answers, pause];
}

function lineAt(text: string, index: number): string {
  return text
    .slice(text.lastIndexOf("\n", index) + 1)
    .split("\n", 1)[0]
    .trim();
}
