import { type Fact, fill } from "@workbook/labs";
import type { ReactNode } from "react";
import { FREE_CLUSTER } from "../../runtime/protocol/free-cluster.ts";
import { useBenchCard } from "../../ui/loading/use-card.ts";

/** Names a character that only looks like the one that the shell or YAML needs. */
export function LookalikeAdvice({ lookalike }: { readonly lookalike: Fact }): ReactNode {
  return fill("{lookalike}", { lookalike }, useBenchCard(FREE_CLUSTER).words.phrases);
}
