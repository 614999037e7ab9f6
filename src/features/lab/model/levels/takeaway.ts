// Prepares the short lesson that a level shows when it is won.
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { ruleOf } from "../../../../ui/contents/series-answer.ts";

/** What a level's win teaches. All texts are Markdown. */
export interface Takeaway {
  /** The heading, such as "Quorum". */
  readonly term: string | undefined;
  /** The lesson, in a sentence or two. */
  readonly rule: string;
  /** How the simulation differs from a real cluster here. */
  readonly caveat: string | undefined;
}

/**
 * Matches the start of `**Quorum.** Text` or `**Quorum**: Text`, also with Chinese punctuation. The group is the term.
 * A bold term without a period or a colon is part of the sentence, and no heading.
 */
const HEADING = /^\*\*([^*]+?)(?:[.:\u3002\uff1a]\*\*|\*\*[.:\u3002\uff1a])\s*(?=\S)/;

/** If the author's lesson does not begin with a heading, it gets the first of the level's glossary terms. */
export function takeawayOf(card: Pick<BenchCard, "id" | "level" | "words" | "termNames">): Takeaway {
  const lesson = ruleOf(card);
  const [, ownTerm] = HEADING.exec(lesson) ?? [];
  // `termNames` has the glossary's translations.
  const [firstGlossaryTerm] = card.words.terms.map((entry) => card.termNames?.[entry.term] ?? entry.term);
  const [caveat] = card.words.simplified;
  return { term: ownTerm ?? firstGlossaryTerm, rule: lesson.replace(HEADING, ""), caveat };
}
