import MDXComponents from "@theme-original/MDXComponents";
import { Commands, Folded } from "@site/src/features/book/chapter/commands.tsx";
import { Explorable, InlineExplorable } from "@site/src/features/book/chapter/explorable.tsx";
import { ServedFigure } from "@site/src/pictures/diagrams/served-figure.tsx";
import { Lab } from "@site/src/features/lab/lab.tsx";
import { ChapterHead } from "@site/src/features/book/chapter/chapter-head.tsx";
import { ChapterLevel, ChapterSeriesRunner } from "@site/src/features/book/chapter/chapter-series.tsx";
import { Finish } from "@site/src/features/book/chapter/finish.tsx";
import { SourceNote } from "@site/src/features/book/chapter/source-note.tsx";
import { Reveal } from "@site/src/features/book/chapter/reveal.tsx";
import { ChapterQuestion } from "@site/src/features/quiz/interview/chapter-question.tsx";
import { Quiz } from "@site/src/features/quiz/quiz.tsx";
import { Term } from "@site/src/ui/term.tsx";
import { ViewFigure } from "@site/src/features/book/chapter/view-figure.tsx";

/** What a chapter may use beside Markdown. */
const components: typeof MDXComponents = {
  ...MDXComponents,
  h1: ChapterHead,
  Commands,
  Explorable,
  Figure: ServedFigure,
  Finish,
  Folded,
  InlineExplorable,
  InterviewQuestion: ChapterQuestion,
  Lab,
  Level: ChapterLevel,
  Quiz,
  Reveal,
  SourceNote,
  SeriesRunner: ChapterSeriesRunner,
  Term,
  View: ViewFigure,
};

export default components;
