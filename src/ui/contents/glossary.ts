import type { ChapterRef } from "./claim.ts";

/** A term of the field with its meaning in a sentence or two, and the chapter that explains it. */
export interface Term {
  readonly term: string;
  /** The term in the language of a translation, unless it stays in English. */
  readonly name?: string;
  readonly chinese: string;
  readonly meaning: string;
  readonly place?: ChapterRef;
}
