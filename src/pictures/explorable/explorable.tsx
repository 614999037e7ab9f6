import Link from "@docusaurus/Link";
import { holds, substituteText } from "@workbook/labs";
import { type ReactNode, useEffect } from "react";
import { displayOf, needsEngineToPlay } from "./explorable-display.ts";
import { overridesIn, queryOf } from "./explorable-rules.ts";
import type { Explorable, ExplorableCard, Values } from "../../runtime/protocol/explorable.ts";
import { exploreText } from "../text/explore.ts";
import { NamesContext, PointedNameContext, usePointedName } from "../drawings/kit/shapes/names.ts";
import { ControlField } from "./controls.tsx";
import { LiveFrame, ServedFrames } from "./frames.tsx";
import { handleOf } from "./handle.ts";
import { Marked } from "./marked.tsx";
import { Outcome } from "./outcome.tsx";
import { useIsHydrated } from "../../ui/loading/use-is-hydrated.ts";
import { Icon } from "../../ui/icon.tsx";
import { Player } from "../../ui/player/player.tsx";
import type { Playback } from "../../ui/player/use-playback.ts";
import { RestartButton } from "./tools.tsx";
import { type DriverProps, useDriver } from "./use-driver.ts";
import "../views/views.css";
import "./explorable.css";

/** Safari refuses more than a hundred changes of the address in ten seconds. */
const ADDRESS_DELAY_MILLIS = 300;

interface Props {
  readonly card: ExplorableCard;
  /** On a page of its own, the title is the page's, and the address holds the settings. */
  readonly isAlone?: boolean;
  /** Whether the reader sees it before its code has loaded. */
  readonly isOpening?: boolean;
  /** The settings that the reader chose before this code had loaded. */
  readonly takeSettings?: () => Values;
}

/** The content of an explorable's figure. It starts the engine when it needs it to play, or the reader comes near its controls. */
export function ExplorableFigure({ card, isAlone = false, isOpening = isAlone, takeSettings }: Props): ReactNode {
  const { spec } = card;
  const [element, driving] = useDriver(card);
  const { driver, state, isInView } = driving;
  const query = queryOf(spec, state.settings);
  useEffect(() => {
    const initialSettings = isAlone ? overridesIn(spec, location.search) : takeSettings?.();
    if (queryOf(spec, initialSettings ?? {}) !== "") driver.restart(initialSettings);
  }, [driver, spec, isAlone, takeSettings]);
  const needsEngine = needsEngineToPlay(spec);
  useEffect(() => (isInView && needsEngine ? driver.start() : undefined), [driver, isInView, needsEngine]);
  useEffect(() => {
    if (!isAlone || state.status !== "ready") return undefined;
    const timer = setTimeout(
      () => history.replaceState(history.state, "", location.pathname + query),
      ADDRESS_DELAY_MILLIS,
    );
    return () => clearTimeout(timer);
  }, [isAlone, query, state.status]);
  const pointedName = usePointedName();
  const display = displayOf(spec, state.snapshot, state.share);
  const hasClock = (spec.speed ?? spec.seconds) !== undefined;
  const isHydrated = useIsHydrated();
  const handle = handleOf(card, state);
  const frame = { spec, share: display.share, handle, ...driving };
  const isReady = isInView && !needsEngine && !state.isAwaited;
  return (
    <NamesContext value={spec.names}>
      <div
        ref={element}
        className="view explore"
        data-status={isReady ? "ready" : state.status}
        data-in-view={isInView ? "" : undefined}
        data-needs-engine={needsEngine ? "" : undefined}
        onPointerMove={state.failure === undefined ? driver.start : undefined}
        onFocus={driver.start}
      >
        <Head spec={spec} isAlone={isAlone} query={query} {...driving} />
        <div className="explore-stage" role="group" aria-label={spec.alt} aria-busy={state.isAwaited}>
          <PointedNameContext value={pointedName}>
            {isHydrated ? <LiveFrame {...frame} /> : <ServedFrames {...frame} isOpening={isOpening} />}
          </PointedNameContext>
        </div>
        {handle === undefined ? (
          <>
            <div className="explore-bar">
              {hasClock ? <Player playback={{ ...playbackOf(driving), ...(!isHydrated && { share: 0 }) }} /> : null}
              <Controls spec={spec} {...driving} />
            </div>
            <Outcome card={card} state={state} display={display} />
          </>
        ) : (
          <p className="visually-hidden" role="status">
            {handle.result.text}
          </p>
        )}
      </div>
    </NamesContext>
  );
}

interface HeadProps extends DriverProps {
  readonly spec: Explorable;
  readonly isAlone: boolean;
  readonly query: string;
}

function Head({ spec, isAlone, query, ...driving }: HeadProps): ReactNode {
  return (
    <div className="explore-head">
      <div>
        {isAlone ? null : <p className="explore-title">{spec.title}</p>}
        {spec.caption === undefined ? null : (
          <p className="explore-caption">
            <Marked text={spec.caption} />
          </p>
        )}
      </div>
      {spec.inline === true ? null : <RestartButton {...driving} />}
      {isAlone || spec.inline === true ? null : (
        <Link
          className="explore-tool"
          to={`/explore/${spec.id}/${query}`}
          aria-label={exploreText.ownPage()}
          title={exploreText.ownPage()}
        >
          <Icon name="open" />
        </Link>
      )}
    </div>
  );
}

function Controls({ spec, driver, state }: DriverProps & { readonly spec: Explorable }): ReactNode {
  const buttons = Object.entries(spec.buttons ?? {});
  const fields = Object.entries(spec.controls ?? {}).filter(([, { inPicture }]) => inPicture !== true);
  if (fields.length + buttons.length === 0) return null;
  return (
    <div className="explore-controls">
      {fields.map(([name, control]) => (
        <ControlField
          key={name}
          name={name}
          control={{ ...control, label: substituteText(control.label, state.settings) }}
          value={state.settings[name]}
          onSet={driver.set}
        />
      ))}
      {buttons.length === 0 ? null : (
        <div className="explore-buttons">
          {buttons.map(([button, { label, when }], index) => {
            const isEnabled = holds(when, state.snapshot.values);
            return (
              <button
                key={button}
                type="button"
                className={index === 0 ? "button-main" : undefined}
                aria-disabled={!isEnabled}
                onClick={() => isEnabled && driver.act({ kind: "press", button })}
              >
                {label}
              </button>
            );
          })}
        </div>
      )}
    </div>
  );
}

function playbackOf({ driver, state: { share, isPlaying } }: DriverProps): Playback {
  return { share, isPlaying, seek: driver.seek, toggle: () => driver.play(!isPlaying) };
}
