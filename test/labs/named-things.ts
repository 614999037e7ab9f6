// The controls, files and tables that a lab's texts send the learner to.
import { type Lab, words } from "@workbook/labs";

export interface Screen {
  /** The labels of the visible buttons, and of the views that can be chosen. */
  readonly controls: readonly string[];
  readonly hasTable: boolean;
}

const CONTROLS = [
  /\b(?:Press|press|[Cc]lick|[Uu]se|[Oo]pen) (?:\*\*|“)([A-Z][a-z]+(?: [a-z]+)*)(?:\*\*|”)/g,
  /\b(?:Press|press) (Apply|Check|Run)\b/g,
  /\b[Tt]he \**([A-Z][a-z]+)\** (?:view|button|tab)\b/g,
];
const FILE = /(?<![\w/.*{}-])[\w-]+\.(?:ya?ml|ts|sh|txt|json|conflist|cfg)\b/g;
const TABLE = /(?:[Ff]ill in|below|above) (?:the|both) (?:tables?|form)|[Tt]he table (?:below|above|in the task)/g;
/** A lab covers its chapter, and may be opened without it. */
const PART_OF_CHAPTER = /chapter's (?:\w+ )?(?:tables?|figure)|tables? in (?:“|th\w+ (?:section|appendix|chapter))/g;

/** Keys, and the buttons that appear once there is something for them to do. */
const ELSEWHERE = new Set(["Enter", "Tab", "Undo", "Run", "Continue"]);
const ON_EVERY_NODE = ["10-containerd-net.conflist", "grub.cfg"];
const WAY_TO_TOOLS = /cluster's tools|⋯/;

/** Without a screen, every control and table counts as present. */
export function listMissingThings(lab: Lab, screen?: Screen): readonly string[] {
  const { task, steps, predictions, messages, hints, facts } = words.labs[lab.id]!;
  const texts = listStrings([task, steps, predictions, messages, hints, facts]);
  const known = JSON.stringify([lab.files, lab.setUp, lab.solution, lab.handIn, lab.cluster, ON_EVERY_NODE]);
  const isThere = (control: string): boolean =>
    screen === undefined || ELSEWHERE.has(control) || screen.controls.some((label) => label.startsWith(control));
  const missing = texts.flatMap((text) => [
    ...CONTROLS.flatMap((pattern) => find(text, pattern)).filter((name) => !isThere(name) && !WAY_TO_TOOLS.test(text)),
    ...find(text, FILE).filter((name) => !known.includes(name) && !isCreatedIn(texts, name)),
    ...(screen?.hasTable === false ? find(text, TABLE) : []),
    ...find(text, PART_OF_CHAPTER),
  ]);
  return [...new Set(missing)];
}

function isCreatedIn(texts: readonly string[], file: string): boolean {
  return texts.some((text) => text.includes(`> ${file}`));
}

function find(text: string, pattern: RegExp): readonly string[] {
  return [...text.matchAll(pattern)].map(([whole, name]) => name ?? whole);
}

function listStrings(value: unknown): readonly string[] {
  return typeof value === "string" ? [value] : Object.values(value ?? {}).flatMap(listStrings);
}
