import { createElement, type ReactNode } from "react";
import { initialOptionsOf } from "../../../pictures/views/initial-options.ts";
import { componentOf } from "../../../pictures/views/load.ts";
import { useFirstFrame } from "../../../ui/loading/use-card.ts";

/** A chapter's cluster before any command, computed when the site was built. */
export function FirstFrame({ chapter }: { readonly chapter: string }): ReactNode {
  return createElement(componentOf("cluster"), {
    data: useFirstFrame(chapter),
    options: initialOptionsOf("cluster", chapter),
  });
}
