import type { Measure } from "../../runtime/protocol/lab-picture.ts";
import { labPictureText } from "../text/lab-picture.ts";
import { clusterMeasuresText, pathsMeasuresText, workloadsMeasuresText } from "../../text/measures.ts";

/** The number, such as "3 of 5", and what it counts. */
export function measureText({ kind, count, total, value }: Measure): {
  readonly value: string;
  readonly label: string;
} {
  return { value: value ?? labPictureText.countOfTotal({ count, total }), label: labelOf(kind) };
}

function labelOf(kind: Measure["kind"]): string {
  if (kind in pathsMeasuresText) return pathsMeasuresText[kind as keyof typeof pathsMeasuresText]();
  if (kind in clusterMeasuresText) return clusterMeasuresText[kind as keyof typeof clusterMeasuresText]();
  return workloadsMeasuresText[kind as keyof typeof workloadsMeasuresText]();
}
