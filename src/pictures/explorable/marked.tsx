import type { ReactNode } from "react";
import { useNames } from "../drawings/kit/shapes/names.ts";

/** A text with `code` and **bold** parts. */
export function Marked({ text }: { readonly text: string }): ReactNode {
  const attributesOf = useNames();
  const withCode = (part: string): ReactNode =>
    part.split("`").map((piece, index) =>
      index % 2 === 0 ? (
        piece
      ) : (
        <code key={index} {...attributesOf(piece)}>
          {piece}
        </code>
      ),
    );
  return text
    .split("**")
    .map((part, index) =>
      index % 2 === 0 ? <span key={index}>{withCode(part)}</span> : <strong key={index}>{withCode(part)}</strong>,
    );
}
