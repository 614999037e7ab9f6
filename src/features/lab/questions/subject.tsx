// What a lab that has only questions shows in the place of its idle cluster.
import type { ComponentType, ReactNode } from "react";
import { type BenchCard, mainActivityOf } from "../../../runtime/protocol/card.ts";
import { lazyComponent } from "../../../ui/loading/lazy-component.tsx";
import { Files } from "../../../workbench/editor/files.tsx";
import { givenFilesOf } from "../../../workbench/files/lab-files.ts";
import type { Step } from "../model/steps.ts";
import type { RunningLab } from "../state/use-loop.ts";

/** The labs whose picture follows the answers. */
export const ANSWER_PICTURES: ReadonlyMap<string, ComponentType<{ readonly lab: RunningLab }>> = new Map([
  ["ip-classes/cidr-plan", lazyComponent(async () => (await import("./address-plan.tsx")).AddressPlan)],
  ["pod-to-pod-cross-node/six-hops", lazyComponent(async () => (await import("./packet-hops.tsx")).PacketHops)],
  ["pod-to-service/there-and-back", lazyComponent(async () => (await import("./service-hops.tsx")).ServiceHops)],
]);

/** The file that the step names, or else the task. A file that nothing names only sets the cluster up, and is in Help. */
export function findSubjectFile(card: BenchCard, step?: Step): string | undefined {
  if (mainActivityOf(card) !== "answers") return undefined;
  const { task, predictions } = card.words;
  const asked = step?.question && predictions[step.question.id];
  const texts = [step?.row && asked?.options?.[step.row], asked?.ask, step?.text, task, JSON.stringify(predictions)];
  return texts.flatMap((text) => card.files.filter(({ path }) => text?.includes(path)))[0]?.path;
}

interface Props {
  readonly card: BenchCard;
  readonly path: string;
  readonly isEarly?: boolean;
}

export function SubjectFile({ card, path, isEarly = false }: Props): ReactNode {
  const files = givenFilesOf(card);
  return (
    <Files card={card} first={path} files={files} onEdit={() => undefined} onApply={undefined} isEarly={isEarly} />
  );
}
