import { lazy, type ReactNode } from "react";
import { Figure } from "../../../pictures/diagrams/figure.tsx";
import type { ExplorableCard } from "../../../runtime/protocol/explorable.ts";
import { useData } from "../../../ui/loading/use-card.ts";
import type { ChapterFigure } from "./interview-question.ts";

const ExplorableFigure = lazy(async () => ({
  default: (await import("../../../pictures/explorable/explorable.tsx")).ExplorableFigure,
}));

export function AnswerFigure({ figure }: { readonly figure: ChapterFigure }): ReactNode {
  return figure.kind === "static" ? <Figure spec={figure.spec} /> : <Explorable id={figure.id} />;
}

function Explorable({ id }: { readonly id: string }): ReactNode {
  const card = useData(`explorable-${id}`) as ExplorableCard;
  return (
    <figure data-explorable={id} data-inline="">
      <ExplorableFigure card={card} />
    </figure>
  );
}
