import { type ReactNode, useId, useRef } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { Inline } from "../../../ui/prose.tsx";
import { PLAY_MILLIS } from "../../../runtime/protocol/lab-picture.ts";
import { labPictureText } from "../../../pictures/text/lab-picture.ts";
import { watchText } from "../../../workbench/text/watch.ts";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { measureText } from "../../../pictures/drawings/measure.ts";
import { causesIn } from "../../../workbench/findings/findings.ts";
import { NextStep } from "../task/next-step.tsx";
import { useEscape } from "../../../ui/use-escape.ts";
import { usePlayback } from "../../../workbench/watch/playback.tsx";
import { ClipView } from "./clip-view.tsx";
import type { Comparison, Side, Tally } from "./comparison.ts";

interface Props {
  readonly card: BenchCard;
  /** Undefined while it is computed. */
  readonly comparison: Comparison | undefined;
  readonly onClose: () => void;
}

/** How every lab ends: before and after, one number, and the next step. */
export function Ending({ card, comparison, onClose }: Props): ReactNode {
  const frame = useRef<HTMLElement>(null);
  const titleId = useId();
  const close = (): void => {
    const check = frame.current?.closest(".studio")?.querySelector<HTMLElement>(".wb-check-bar > button");
    onClose();
    check?.focus();
  };
  useEscape(frame, close);
  return (
    <section ref={frame} className="wb-panel wb-ending" aria-labelledby={titleId} aria-busy={comparison === undefined}>
      <header className="wb-panel-head">
        <svg viewBox="0 0 80 80" aria-hidden="true">
          <circle cx="40" cy="40" r="36" pathLength="1" />
          <path d="m24 41 11 11 21-23" pathLength="1" />
        </svg>
        <h3 id={titleId}>{watchText.solved()}</h3>
        <button type="button" onClick={close}>
          {watchText.backToWork()}
        </button>
      </header>
      {comparison === undefined ? (
        <p className="wb-before-after wb-help">{watchText.comparing()}</p>
      ) : (
        <BeforeAndAfter card={card} {...comparison} />
      )}
      <NextStep lab={card.id} stage={card.stage} />
    </section>
  );
}

/** Without pictures, there is room for the words of this many checks. */
const CHANGES_MAX = 3;

function BeforeAndAfter({ card, before, after }: Comparison & Pick<Props, "card">): ReactNode {
  const { share } = usePlayback(PLAY_MILLIS);
  const changes = after.clip === undefined ? causesIn(card, before?.report).slice(0, CHANGES_MAX) : [];
  return (
    <div className="wb-before-after" data-drawn={after.clip !== undefined}>
      {before === undefined ? null : (
        <figure data-side="before">
          <Heading label={workbenchText.before()} side={before} />
          {before.clip === undefined ? null : <ClipView clip={before.clip} share={1} />}
          {changes.map(({ title, observed }) => (
            <p key={title} className="wb-caption">
              <strong>
                <span aria-hidden="true">✗ </span>
                <Inline text={title} />
              </strong>
              <span>
                <Inline text={observed} />
              </span>
            </p>
          ))}
        </figure>
      )}
      <figure data-side="after">
        <Heading label={before === undefined ? "" : workbenchText.after()} side={after} />
        {after.clip === undefined ? null : <ClipView clip={after.clip} share={share} />}
        {changes.map(({ title }) => (
          <p key={title} className="wb-caption">
            <strong>
              <span aria-hidden="true">✓ </span>
              <Inline text={title} />
            </strong>
          </p>
        ))}
      </figure>
    </div>
  );
}

function Heading({ label, side: { measure } }: { readonly label: string; readonly side: Side }): ReactNode {
  const text = isTally(measure)
    ? {
        value: labPictureText.countOfTotal({ count: measure.count, total: measure.total }),
        label: watchText[`tally.${measure.kind}`](),
      }
    : measureText(measure);
  return (
    <figcaption>
      <small>{label}</small> <b>{text.value}</b> {text.label}
    </figcaption>
  );
}

function isTally(measure: Side["measure"]): measure is Tally {
  return measure.kind === "checks" || measure.kind === "runs" || measure.kind === "answers";
}
