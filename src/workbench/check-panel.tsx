import {
  fill,
  type Finding,
  followed,
  gapSentence,
  type Report,
  saysTheSame,
  type Sentence,
  type Submission,
} from "@workbook/labs";
import { type CSSProperties, type ReactNode, useState } from "react";
import type { BenchCard } from "../components/card.ts";
import { Inline } from "../components/prose.tsx";
import { separator } from "../views/punctuation.ts";
import { Misconception } from "./misconception.tsx";
import { formatClock } from "./clock.ts";
import { FailureGraphs } from "./failure-graphs.tsx";
import { findingsOf, gapsIn, messageOf, refusalIn } from "./findings.ts";
import { listedChecksOf } from "./listed-checks.ts";
import { LazyScorecard } from "./project/lazy-project.tsx";
import { workbenchText } from "../text/workbench.ts";
import type { Attempt } from "./use-attempt.ts";
import { FailureStory, WatchTestRun } from "./watch/test-run.tsx";
import { watchText } from "../text/watch.ts";

interface ListProps {
  readonly card: BenchCard;
  readonly attempt: Attempt;
  /** Goes above the checks. */
  readonly children?: ReactNode;
}

/** The first attempt shows only what is wrong and where to look. The right answers are revealed from the second on. */
const REVEAL_FROM_ATTEMPT = 2;

interface RightAnswers {
  readonly areRevealed: boolean;
  readonly onReveal: () => void;
}

/** The checks of the learner's files and commands, and the story of a failure. A question shows its own result. */
export function CheckList({ card, attempt, children }: ListProps): ReactNode {
  const { report, checkedSubmission } = attempt;
  const refusal = refusalIn(report);
  const failed = findingsOf(card, report).filter((finding) => !finding.passed);
  const checks = listedChecksOf(card, failed);
  const gaps = gapsIn(card, report);
  const [isRevealRequested, setRevealRequested] = useState(false);
  const answers: RightAnswers = {
    areRevealed: isRevealRequested || attempt.attempts >= REVEAL_FROM_ATTEMPT,
    onReveal: () => setRevealRequested(true),
  };
  if (checks.length === 0 && refusal === undefined) return null;
  const rowsOf = (ids: readonly string[], met: readonly string[]): ReactNode => (
    <ul className="wb-findings" data-judged={report !== undefined}>
      {ids.map((id, position) => (
        <CheckLine
          key={id}
          card={card}
          submission={checkedSubmission}
          id={id}
          position={position}
          finding={refusal === undefined ? report?.findings.find((finding) => finding.id === id) : undefined}
          isSolved={attempt.isSolved}
          isMet={report === undefined && met.includes(id)}
          above={failed.filter((earlier) => card.checks.indexOf(earlier.id) < card.checks.indexOf(id))}
          answers={answers}
        />
      ))}
    </ul>
  );
  const notes = report === undefined ? null : <ReportNotes card={card} report={report} />;
  return (
    <section className="wb-checks" aria-label={workbenchText.checks()}>
      <h3>{workbenchText.checks()}</h3>
      {gaps.length === 0 ? null : (
        <div className="wb-warning" data-state="not-simulated">
          <p>
            <strong>{card.phrases.notSimulated.head}</strong>
          </p>
          <ul>
            {gaps.map((gap, index) => (
              <li key={index}>
                <Inline text={gapSentence(gap, card.phrases)} />
              </li>
            ))}
          </ul>
        </div>
      )}
      {refusal === undefined ? null : (
        <div className="wb-finding is-failed" data-state="failed">
          <p>
            <span aria-hidden="true">✗</span> <strong>{workbenchText.refused()}</strong>
          </p>
          <FailureText card={card} submission={checkedSubmission} finding={refusal} above={[]} answers={answers} />
        </div>
      )}
      {children}
      {card.stage === undefined ? (
        <>
          {rowsOf(checks, attempt.met)}
          {notes}
        </>
      ) : (
        <LazyScorecard stage={card.stage} attempt={attempt} listed={checks} rowsOf={rowsOf} notes={notes} />
      )}
    </section>
  );
}

interface LineProps {
  readonly card: BenchCard;
  readonly submission: Submission;
  readonly id: string;
  readonly position: number;
  readonly finding: Finding | undefined;
  /** Whether the check is known to hold without a report. */
  readonly isMet?: boolean;
  /** What a check proves is told only then, because it would read as praise beside a failure. */
  readonly isSolved?: boolean;
  /** The failed checks above this one, whose messages are not repeated. */
  readonly above: readonly Finding[];
  readonly answers: RightAnswers;
}

function stateOf(finding: Finding | undefined, isMet: boolean): "not-yet" | "passed" | "failed" {
  if (finding?.passed ?? isMet) return "passed";
  return finding === undefined ? "not-yet" : "failed";
}

function CheckLine({ id, position, finding, isMet = false, isSolved = false, ...rest }: LineProps): ReactNode {
  const [opened, setOpened] = useState<Finding>();
  const isLaterFailure = finding?.passed === false && rest.above.some(({ blockedBy }) => blockedBy === undefined);
  const isFolded = isLaterFailure && opened !== finding;
  const checkWords = rest.card.words.checks[id];
  const state = stateOf(finding, isMet);
  const title = titleOf(rest.card, id, finding);
  const stateLabel = {
    "not-yet": workbenchText.notYet(),
    passed: workbenchText.passed(),
    failed: workbenchText.failed(),
  }[state];
  return (
    <li
      className={`wb-finding is-${state}`}
      data-check={id}
      data-state={state}
      data-folded={isFolded}
      style={{ "--position": position } as CSSProperties}
    >
      <p>
        <span aria-hidden="true">{{ "not-yet": "○", passed: "✓", failed: "✗" }[state]}</span>{" "}
        <strong>
          <Inline text={title} />
        </strong>{" "}
        <span className="visually-hidden">{stateLabel}</span>{" "}
        {isLaterFailure ? (
          <button
            type="button"
            className="button-text"
            aria-expanded={!isFolded}
            onClick={() => setOpened(isFolded ? finding : undefined)}
          >
            {watchText.details()}
          </button>
        ) : null}
      </p>
      {finding?.passed === true ? (
        <PassText proves={isSolved ? checkWords?.proves : undefined} finding={finding} />
      ) : null}
      {finding?.passed === false ? <FailureText {...rest} finding={finding} /> : null}
    </li>
  );
}

/** A failure can add to the title, as when a guard pays for a change out of scope. */
function titleOf(card: BenchCard, id: string, finding: Finding | undefined): string {
  return finding?.passed === false ? messageOf(card, finding).title : (card.words.checks[id]?.title ?? id);
}

function PassText({ proves, finding }: { readonly proves: string | undefined; readonly finding: Finding }): ReactNode {
  return (
    <>
      {proves === undefined ? null : (
        <p className="wb-proves">
          <Inline text={proves} />
        </p>
      )}
      {finding.graphs === undefined ? null : <FailureGraphs graphs={finding.graphs} />}
    </>
  );
}

type FailureProps = Omit<LineProps, "id" | "position" | "finding"> & { readonly finding: Finding };

function FailureText({ card, submission, finding, above, answers }: FailureProps): ReactNode {
  const feedback = messageOf(card, finding);
  const duplicate = above.map((earlier) => messageOf(card, earlier)).find((earlier) => saysTheSame(earlier, feedback));
  if (duplicate !== undefined || finding.blockedBy !== undefined) {
    return (
      <p className="wb-proves">
        <Inline
          text={
            duplicate === undefined || finding.blockedBy !== undefined
              ? feedback.observed
              : workbenchText.sameReason({ title: duplicate.title })
          }
        />
      </p>
    );
  }
  const where = [
    finding.object,
    finding.at === undefined ? undefined : watchText.intoRun({ time: formatClock(finding.at) }),
  ].filter((part) => part !== undefined);
  const isFirstMention = above.every((earlier) => earlier.misconception !== finding.misconception);
  const misconception = isFirstMention ? finding.misconception : undefined;
  const isHeldBack = feedback.givesAnswer && !answers.areRevealed;
  const observed =
    where.length === 0
      ? feedback.observed
      : workbenchText.withDetail({ text: feedback.observed, detail: where.join(separator("comma")) });
  return (
    <>
      <dl className="wb-message">
        {linesOf({ ...feedback, observed }, isHeldBack).map(([name, text]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>
              <Inline text={text} />
            </dd>
          </div>
        ))}
      </dl>
      {feedback.cells.length === 0 ? null : <Cells card={card} feedback={feedback} isHeldBack={isHeldBack} />}
      {isHeldBack ? (
        <button type="button" className="button-text" onClick={answers.onReveal}>
          {workbenchText.tellAnswers()}
        </button>
      ) : null}
      {finding.graphs === undefined ? null : <FailureGraphs graphs={finding.graphs} />}
      <WatchTestRun card={card} submission={submission} finding={finding} />
      <Misconception lab={card.id} submission={submission} id={misconception} />
    </>
  );
}

/**
 * Returns the labeled lines of a failure. While answers are hidden, a table omits `observed`, because its cells are
 * listed separately.
 */
function linesOf(feedback: Sentence, isHeldBack: boolean): readonly (readonly [name: string, text: string])[] {
  const next = [workbenchText.next(), feedback.message] as const;
  const observed = [workbenchText.observed(), feedback.observed] as const;
  if (isHeldBack) return feedback.cells.length === 0 ? [observed, next] : [next];
  return [[workbenchText.expected(), feedback.expected], observed, next];
}

function Cells({
  card,
  feedback,
  isHeldBack,
}: {
  readonly card: BenchCard;
  readonly feedback: Sentence;
  readonly isHeldBack: boolean;
}): ReactNode {
  return (
    <ul className="wb-cells">
      {feedback.cells.map((cell) => (
        <li key={cell.id} className={cell.isRight ? "is-passed" : "is-failed"}>
          <span aria-hidden="true">{cell.isRight ? "✓" : "✗"}</span>{" "}
          <span className="visually-hidden">{cell.isRight ? workbenchText.passed() : workbenchText.failed()}</span>{" "}
          <Inline
            text={followed(cell.title, cell.answered === "" ? workbenchText.noAnswer() : cell.answered, card.phrases)}
          />
          {cell.isRight || cell.answered === "" || isHeldBack ? null : (
            <Inline
              text={workbenchText.withDetail({
                text: "",
                detail: followed(workbenchText.expected(), cell.expected, card.phrases),
              })}
            />
          )}
          {cell.message === "" || cell.message === feedback.message ? null : (
            <Inline text={workbenchText.withSentence({ text: "", sentence: cell.message })} />
          )}
        </li>
      ))}
    </ul>
  );
}

interface ReportNotesProps {
  readonly card: BenchCard;
  readonly report: Report;
}

function ReportNotes({ card, report }: ReportNotesProps): ReactNode {
  return (
    <>
      {report.passed && report.schedules.run > 1 && card.stage === undefined ? (
        <p className="wb-help">{fill(card.phrases.bound, { count: report.schedules.run })}</p>
      ) : null}
      {/* The terminal has already shown the errors of failed commands. */}
      {report.notes
        ?.filter(({ kind }) => kind !== "commandFailed")
        .map(({ kind, facts }, index) => (
          <p key={index} className="wb-warning">
            <Inline text={fill(card.phrases.notes[kind], facts, card.words.phrases)} />
          </p>
        ))}
      <FailureStory card={card} report={report} />
    </>
  );
}
