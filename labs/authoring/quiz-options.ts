import type { Option } from "../model/quiz.ts";

type Listed = readonly [id: string, misconception?: string];

/** Builds the options of a chapter's questions. One without a misconception is right; a misconception without a slash is the chapter's own. */
export function optionsIn(chapter: string): (...all: readonly Listed[]) => readonly Option[] {
  return (...all) =>
    all.map(([id, name]) => {
      if (name === undefined) return { id, isRight: true };
      return { id, isRight: false, misconception: name.includes("/") ? name : `${chapter}/${name}` };
    });
}
