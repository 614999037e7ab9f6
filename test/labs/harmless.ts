// Most generated harmless changes can be made together, and one grade of them all costs no more than that of one.
import type { Lab, Submission } from "@workbook/labs";
import type { Variant } from "../../labs/format/mistake.ts";
import { combinedVariants } from "../../labs/format/variants.ts";

/** The same changes in fewer answers. A group whose combined answer is not accepted stays as it is, so that a failure names the change at fault. */
export function combinedHarmless(
  lab: Lab,
  harmless: readonly Variant[],
  isAccepted: (submission: Submission) => boolean,
): readonly Variant[] {
  return combinedVariants(lab).reduce((variants, { parts, whole }) => {
    const wanted = new Set(parts.map(keyOf));
    const others = variants.filter((variant) => !wanted.has(keyOf(variant)));
    const hasAll = parts.length > 0 && wanted.isSubsetOf(new Set(variants.map(keyOf)));
    return hasAll && isAccepted(whole.submission) ? [...others, whole] : variants;
  }, harmless);
}

function keyOf({ id, submission }: Variant): string {
  return JSON.stringify([id, submission]);
}
