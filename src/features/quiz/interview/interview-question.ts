/** The recordings of the disproofs are stored like those of a chapter with this id. */
export const DISPROOFS = "questions";

/** The questions about one source note. */
export interface QuestionGroup<Question = LinkedQuestion> {
  readonly id: string;
  readonly title: string;
  readonly questions: readonly Question[];
}

/** A question as `docs/questions` stores it. */
export interface InterviewQuestion {
  readonly id: string;
  /** Its subject in the source notes. */
  readonly topic: string;
  readonly question: string;
  /** Whether at least five of eight public collections of interview questions ask it, or it follows a Pod or a packet through the cluster's basic steps. */
  readonly isCommon?: boolean;
  readonly answer: string;
  readonly mistake?: {
    readonly claim: string;
    /** What the run with this question's id does and shows. */
    readonly disproof: string;
  };
  readonly chapter: string;
  /** A figure of that chapter: the id of an inline explorable, or the first words of a static figure's English caption. */
  readonly figure?: string;
  readonly lab: string;
  /** The addresses of the primary sources that the answer was checked against. */
  readonly sources: readonly string[];
}

/** `spec` is a `figure` block as JSON. */
export type ChapterFigure =
  | { readonly kind: "static"; readonly spec: string }
  | { readonly kind: "explorable"; readonly id: string };

export interface LinkedQuestion extends InterviewQuestion {
  readonly number: number;
  readonly chapterTitle: string;
  readonly chapterPath: string;
  readonly chapterFigure?: ChapterFigure;
  readonly labTitle: string;
  readonly labPath: string;
}
