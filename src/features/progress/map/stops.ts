// The map has a road through the nine subjects. A stop on it is a level, a required lab or a quiz.
import rules from "@generated/workbook/default/rules.json";
import type { Progress } from "../../../runtime/storage/progress.ts";
import type { BookChapter } from "../../../ui/contents/book.ts";
import { labItems, pathOfLab } from "../../../ui/contents/course.ts";
import { type PageResult, resultOfPage } from "../page-result.ts";
import type { ReportedLab } from "../use-all-labs.ts";
import type { Rule } from "./rule.ts";

interface Place {
  readonly path: string;
  readonly isDone: boolean;
}

export interface LevelStop extends Place {
  readonly kind: "level";
  readonly title: string;
  readonly number: number;
  readonly isFinale: boolean;
  /** It would give the solution away, so only a solved level has it. */
  readonly rule: Rule | undefined;
}

export type Stop =
  | LevelStop
  | (Place & { readonly kind: "lab"; readonly title: string })
  | (Place & { readonly kind: "quiz" });

export interface MappedSubject {
  readonly chapter: BookChapter;
  readonly labs: readonly ReportedLab[];
  readonly result: PageResult;
  /** One for each thing that the result counts. */
  readonly stops: readonly Stop[];
  readonly levels: readonly LevelStop[];
}

export function mapSubject(progress: Progress, chapter: BookChapter): MappedSubject {
  const labs = labItems.filter(({ page }) => page === chapter.id);
  const result = resultOfPage(progress, chapter.id, labs);
  const stops = result.labs.map(({ lab, isDone }): Stop => {
    const { id, title, level } = lab;
    if (level === undefined) return { kind: "lab", title, path: pathOfLab(lab, chapter), isDone };
    const rule = isDone ? (rules as Readonly<Record<string, Rule>>)[id] : undefined;
    const path = `${chapter.path}?lab=${id}`;
    return { kind: "level", title, path, isDone, number: level.number, isFinale: level.finale === true, rule };
  });
  if (result.quiz.of > 0) stops.push({ kind: "quiz", path: `${chapter.path}#quiz`, isDone: result.quiz.isDone });
  return { chapter, labs, result, stops, levels: stops.filter((stop) => stop.kind === "level") };
}

export function countSolved(levels: readonly LevelStop[]): Readonly<Record<"solved" | "of", number>> {
  return { solved: levels.filter(({ isDone }) => isDone).length, of: levels.length };
}
