import type { ReactNode } from "react";
import { useSize } from "../../../pictures/views/use-size.ts";
import { Prose } from "../../../ui/prose.tsx";
import { fitTable } from "../run/fit-table.ts";

/** A block of code, as quiz.css sets it. */
const PADDING_PIXELS = 20;
const CHARACTER_PIXELS = 7.25;

/** Consecutive lines that have columns. */
const TABLE = /^\S.* {2}.*(?:\n\S.* {2}.*)+/gm;

/** A question's words. The tables that it quotes are fitted to its width. */
export function Stem({ id, text }: Readonly<Record<"id" | "text", string>>): ReactNode {
  const [element, size] = useSize();
  const columns = size === undefined ? Infinity : (size.width - PADDING_PIXELS) / CHARACTER_PIXELS;
  const fitted = text.replace(TABLE, (table) =>
    fitTable(table.split("\n"), columns)
      .map((line) => line.text)
      .join("\n"),
  );
  return (
    <div ref={element} id={id} className="quiz-stem">
      <Prose text={fitted} />
    </div>
  );
}
