import type { ReactNode } from "react";
import type { EmblemName } from "./emblem-names.ts";
import { SITE_ROOT } from "./site-root.ts";
import "./emblem.css";

/** A small picture of one idea. It has no words and copies no drawing, so it suits every language and outlasts any change to a level. */
export function Emblem({ name }: { readonly name: EmblemName }): ReactNode {
  return (
    <svg className="emblem" viewBox="0 0 140 100" aria-hidden="true">
      <use href={`${SITE_ROOT}img/emblems.svg#${name}`} />
    </svg>
  );
}
