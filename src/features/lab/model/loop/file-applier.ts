// Applies the learner's files to the cluster in their terminal, in a lab whose answer is only files. A grade applies
// the same files to a fresh cluster, so the two can come to differ in two ways:
//
// - The learner changes their cluster with a command. This file notices that, so that the page can say so.
// - An earlier attempt has set an immutable field, so the learner's cluster refuses files that the grade accepts. This
//   file then rewinds the cluster to before its first change, where the grade began too, and applies them again.
import { handInFor, type Report, type Submission } from "@workbook/labs";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import type { CommandSummary } from "../../../../runtime/protocol/command-summary.ts";
import type { Session } from "../../../../runtime/protocol/session.ts";
import { refusalIn } from "../../../../workbench/findings/findings.ts";
import { loopText } from "../../text/loop.ts";

/** What the applier needs from its owner, `LabLoop`. */
interface FileApplierOptions {
  readonly card: BenchCard;
  readonly session: Pick<Session, "rewind">;
  /** Enters a line in the terminal. */
  readonly type: (line: string) => void;
  readonly files: () => Submission["files"];
  /** What each command has done, oldest first. */
  readonly commands: () => readonly CommandSummary[];
  /** Whether the files have changed since they were last sent to be graded. */
  readonly isEdited: () => boolean;
  readonly gradeFiles: () => void;
}

export interface FileApplier {
  /** Types the lines that apply the files, such as `kubectl apply -f web.yaml`. */
  readonly apply: () => void;
  /** The owner calls this whenever a command has ended, whether `apply` or the learner has typed its `line`. */
  readonly onCommandEnded: (command: CommandSummary, line: string) => void;
  /** The owner calls this whenever it sends the files to be graded. */
  readonly onGradeBegun: () => void;
  /** The owner calls this with the report of the present files, and again after each later change of its state. */
  readonly onReport: (report: Report) => void;
  /** Whether the learner has changed the cluster with a command since the files were graded. */
  readonly isClusterChangedByHand: () => boolean;
  /** Forgets everything, because the lab starts over. */
  readonly reset: () => void;
}

/**
 * An Apply goes from `idle` to `applying`, and back. If the learner's cluster refuses the files, it waits in `refused`
 * for the grade, which decides whether to rewind. `rewindTo` is the index of a command.
 */
type ApplyState =
  | { readonly kind: "idle" }
  | { readonly kind: "applying"; readonly pendingLines: readonly string[]; readonly rewindTo: number | undefined }
  | { readonly kind: "refused"; readonly rewindTo: number };

type ApplyEvent =
  | { readonly kind: "lines-typed"; readonly lines: readonly string[] }
  | { readonly kind: "line-ended"; readonly line: string }
  /** `rewindTo` is undefined if there was no earlier change that could be the cause. */
  | { readonly kind: "line-failed"; readonly rewindTo: number | undefined }
  | { readonly kind: "grade-begun" };

/** What a command that has ended means for the files. */
type CommandRole =
  | "typedByApply"
  /** The learner has typed the lab's lines by hand, and this is the last of them. */
  | "lastApplyLine"
  | "appliesInOtherWay"
  | "changesCluster"
  | "unrelated";

const IDLE: ApplyState = { kind: "idle" };

export function createFileApplier(options: FileApplierOptions): FileApplier {
  const { card, session } = options;
  let state = IDLE;
  let isClusterChangedByHand = false;

  /** The command lines that apply the files, which the lab defines. */
  const listApplyLines = (): readonly string[] => handInFor(card, options.files());

  function send(event: ApplyEvent): void {
    state = nextState(state, event);
  }

  function apply(): void {
    const lines = listApplyLines();
    send({ kind: "lines-typed", lines });
    for (const line of lines) options.type(line);
  }

  function onCommandEnded(command: CommandSummary, line: string): void {
    switch (classifyCommand(command, line)) {
      case "typedByApply":
        send({ kind: "line-ended", line });
        return noteRefusal(command);
      case "lastApplyLine":
        options.gradeFiles();
        return noteRefusal(command);
      case "appliesInOtherWay":
        return options.gradeFiles();
      case "changesCluster":
        // While there are edits that are not applied, the page asks for Apply instead of mentioning the command.
        if (!options.isEdited()) isClusterChangedByHand = true;
        return;
      case "unrelated":
        return;
    }
  }

  function classifyCommand(command: CommandSummary, line: string): CommandRole {
    if (state.kind === "applying" && state.pendingLines.includes(line)) return "typedByApply";
    if (line === listApplyLines().at(-1)) return "lastApplyLine";
    if (command.hasFailed) return "unrelated";
    if (command.appliesFiles) return "appliesInOtherWay";
    return command.changesCluster ? "changesCluster" : "unrelated";
  }

  function noteRefusal({ hasFailed }: CommandSummary): void {
    if (hasFailed) send({ kind: "line-failed", rewindTo: findFirstChange(options.commands(), listApplyLines()) });
  }

  function onGradeBegun(): void {
    isClusterChangedByHand = false;
    send({ kind: "grade-begun" });
  }

  /** Rewinds and applies the files again if only the learner's cluster has refused them, but never in a project. */
  function onReport(report: Report): void {
    if (state.kind !== "refused") return;
    const { rewindTo } = state;
    state = IDLE;
    const hasGradeRefusedToo = refusalIn(report) !== undefined;
    const isInProject = card.stage !== undefined;
    if (hasGradeRefusedToo || isInProject) return;
    session.rewind(rewindTo, loopText.reapplied());
    apply();
  }

  function reset(): void {
    state = IDLE;
    isClusterChangedByHand = false;
  }

  return { apply, onCommandEnded, onGradeBegun, onReport, reset, isClusterChangedByHand: () => isClusterChangedByHand };
}

function nextState(state: ApplyState, event: ApplyEvent): ApplyState {
  const pendingLines = state.kind === "applying" ? state.pendingLines : [];
  const rewindTo = state.kind === "idle" ? undefined : state.rewindTo;
  switch (event.kind) {
    case "lines-typed":
      return stateWith([...pendingLines, ...event.lines], rewindTo);
    case "line-ended":
      return stateWith(pendingLines.slice(pendingLines.indexOf(event.line) + 1), rewindTo);
    case "line-failed":
      return stateWith(pendingLines, event.rewindTo);
    case "grade-begun":
      return stateWith(pendingLines, undefined);
  }
}

/** A refusal takes effect only once every typed line has ended. */
function stateWith(pendingLines: readonly string[], rewindTo: number | undefined): ApplyState {
  if (pendingLines.length > 0) return { kind: "applying", pendingLines, rewindTo };
  return rewindTo === undefined ? IDLE : { kind: "refused", rewindTo };
}

/** The index of the first command that changed the cluster, if that was before the files were last applied. */
function findFirstChange(commands: readonly CommandSummary[], applyLines: readonly string[]): number | undefined {
  const firstChange = commands.find(({ line, changesCluster }) => changesCluster || applyLines.includes(line));
  const [firstApplyLine] = applyLines;
  const startOfLastApply = commands.findLast(({ line }) => line === firstApplyLine);
  if (firstChange === undefined || startOfLastApply === undefined) return undefined;
  return firstChange.index < startOfLastApply.index ? firstChange.index : undefined;
}
