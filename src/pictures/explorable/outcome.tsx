import { substituteText } from "@workbook/labs";
import { type ReactNode, useMemo } from "react";
import type { Display } from "./explorable-display.ts";
import type { DriverState } from "./explorable-driver.ts";
import type { ExplorableCard, ExplorableResult } from "../../runtime/protocol/explorable.ts";
import { exploreText } from "../text/explore.ts";
import { Marked } from "./marked.tsx";

interface Props {
  readonly card: ExplorableCard;
  readonly state: DriverState;
  readonly display: Display;
}

/** The verdict and the counters. Each counter also shows how the previous run ended, for comparison. */
export function Outcome({ card, state, display }: Props): ReactNode {
  const { spec } = card;
  const { previous } = state;
  const longest = useMemo(() => longestResultOf(card), [card]);
  return (
    <Banner state={state} result={display.result ?? { text: "" }} longest={longest}>
      {display.readouts.map(({ label, value, isBad }, index) => {
        const before = previous && substituteText(spec.readouts?.[index]?.value ?? "", previous);
        return (
          <p key={label} className="explore-readout" data-bad={isBad ? "" : undefined}>
            <span>
              {before === undefined || before === value ? null : <small>{exploreText.was({ value: before })} </small>}
              <b>{value ?? "–"}</b>
            </span>{" "}
            <span>{label}</span>
          </p>
        );
      })}
    </Banner>
  );
}

function longestResultOf({ spec, first }: ExplorableCard): string | undefined {
  const texts = spec.results.map(({ text }) => substituteText(text, first.values));
  return texts.toSorted((one, other) => other.length - one.length)[0];
}

interface BannerProps {
  readonly state: DriverState;
  readonly result: ExplorableResult;
  /** The banner keeps room for this text, so that a result moves nothing when it appears. */
  readonly longest?: string | undefined;
  readonly children?: ReactNode;
}

export function Banner({ state, result, longest, children }: BannerProps): ReactNode {
  const { failure, isAwaited, run, hasActed } = state;
  const waiting: ExplorableResult | undefined = isAwaited ? { text: exploreText.loading() } : undefined;
  const { tone = "plain", text } =
    failure === undefined ? (waiting ?? result) : { tone: "bad", text: exploreText.failed({ cause: failure }) };
  return (
    <div className="explore-result" data-tone={tone}>
      <p
        role="status"
        aria-live={run > 0 || hasActed ? "polite" : "off"}
        data-longest={longest?.replaceAll(/`|\*\*/g, "")}
      >
        <span>
          <Marked text={text} />
        </span>
      </p>
      {children}
    </div>
  );
}
