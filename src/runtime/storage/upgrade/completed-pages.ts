// Records which chapters and series were complete by the rules of the release in which the work was done. The data does not
// name its release, so a release's rules count unless the versions of its labs show that the work came later.
import { type Progress, versionsOf } from "../progress.ts";
import released from "./released-requirements.json" with { type: "json" };

/** What completed a page in one release or more. An id without a slash belongs to the page's own chapter. */
interface Requirement {
  /** Separated by spaces. Each is `ID@VERSION` with the version of that release, or several of which one will do, joined by `|`. */
  readonly labs: string;
  readonly questions: string;
  /** For releases up to 0.6.0, whose rules the later ones did not honor: some of the work must be older than the next release. */
  readonly before?: string;
}

/** Adds nothing to a record that already had today's format. */
export function withCompletedPages({
  progress,
  isUpgraded,
}: {
  readonly progress: Progress;
  readonly isUpgraded: boolean;
}): Progress {
  if (!isUpgraded) return progress;
  const pages = Object.entries<readonly Requirement[]>(released)
    .filter(([page, requirements]) => requirements.some((requirement) => meets(progress, page, requirement)))
    .map(([page]) => page);
  return { ...progress, completed: [...new Set([...progress.completed, ...pages])].toSorted() };
}

function meets(progress: Progress, page: string, { labs, questions, before }: Requirement): boolean {
  const idOf = (name: string): string => (name.includes("/") ? name : `${page.split("/")[0]}/${name}`);
  const timesSolved = (choice: string): readonly number[] => {
    const [name = "", version] = choice.split("@");
    return versionsOf(progress.labs[idOf(name)])
      .filter((work) => work.passed && work.version <= Number(version))
      .map(({ savedAt }) => savedAt);
  };
  const timesRight = (name: string): readonly number[] =>
    (progress.items[idOf(name)] ?? []).filter(({ isRight }) => isRight).map(({ at }) => at ?? Infinity);
  const times = [
    ...wordsOf(labs).map((choices) => choices.split("|").flatMap(timesSolved)),
    ...wordsOf(questions).map(timesRight),
  ];
  const isOldEnough = before === undefined || times.flat().some((time) => time < Date.parse(before));
  return isOldEnough && times.every((found) => found.length > 0);
}

function wordsOf(text: string): readonly string[] {
  return text.match(/\S+/g) ?? [];
}
