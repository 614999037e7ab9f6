import { type Assumptions, type DrillOverview, REQUEST_MILLIS_MAX, START_SECONDS_MAX } from "@workbook/labs";
import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import { drillText } from "./text/drill.ts";

interface Props {
  readonly assumptions: Assumptions;
  readonly overview: DrillOverview | undefined;
  readonly onChange: (assumptions: Assumptions) => void;
}

type Behavior = Omit<Assumptions, "images" | "keepAlive">;

const REACTIONS = ["drain", "close", "exit", "ignore"] as const;

/** How the containers behave: all of them, or those of one image. */
export function AssumptionControls({ assumptions, overview, onChange }: Props): ReactNode {
  const images = [...new Set(overview?.workloads.flatMap(({ targets }) => targets.map(({ image }) => image)))];
  const [chosen, setChosen] = useState("");
  const image = images.includes(chosen) ? chosen : "";
  const profile = assumptions.images.find((candidate) => candidate.image === image);
  const { startSeconds, requestMillis, onSigterm } = { ...assumptions, ...profile };
  const change = (behavior: Partial<Behavior>): void => {
    const others = assumptions.images.filter((candidate) => candidate !== profile);
    onChange({
      ...assumptions,
      ...(image === "" ? behavior : { images: [...others, { ...profile, image, ...behavior }] }),
    });
  };
  return (
    <fieldset className="drill-assumptions">
      <legend>{drillText.assumptions()}</legend>
      <small>{drillText.notYourCode()}</small>
      {images.length < 2 ? null : (
        <label>
          {drillText.image()}
          <select value={image} onChange={({ target }) => setChosen(target.value)}>
            <option value="">{drillText.allImages()}</option>
            {images.map((name) => (
              <option key={name} value={name}>
                {name.split("/").slice(-2).join("/")}
              </option>
            ))}
          </select>
        </label>
      )}
      <NumberField
        key={`start ${image}`}
        label={drillText.startSeconds()}
        value={startSeconds}
        max={START_SECONDS_MAX}
        onChange={(value) => change({ startSeconds: value })}
      />
      <NumberField
        key={`request ${image}`}
        label={drillText.requestMillis()}
        value={requestMillis}
        max={REQUEST_MILLIS_MAX}
        onChange={(value) => change({ requestMillis: value })}
      />
      <label>
        {drillText.onSigterm()}
        <select
          value={onSigterm}
          onChange={({ target }) => change({ onSigterm: target.value as Behavior["onSigterm"] })}
        >
          {REACTIONS.map((reaction) => (
            <option key={reaction} value={reaction}>
              {drillText[`sigterm.${reaction}`]()}
            </option>
          ))}
        </select>
      </label>
      <label>
        {drillText.keepAlive()}
        <input
          type="checkbox"
          checked={assumptions.keepAlive === true}
          onChange={({ target }) => onChange({ ...assumptions, keepAlive: target.checked })}
        />
      </label>
    </fieldset>
  );
}

interface FieldProps {
  readonly label: string;
  readonly value: number;
  readonly max: number;
  readonly onChange: (value: number) => void;
}

/** The pause in typing after which the drills run again. */
const SETTLE_MILLIS = 500;

function NumberField({ label, value, max, onChange }: FieldProps): ReactNode {
  const [text, setText] = useState(String(value));
  const typed = /^\d+$/.test(text) && Number(text) <= max ? Number(text) : undefined;
  const commit = (): void => (typed === undefined || typed === value ? undefined : onChange(typed));
  const commitLater = useEffectEvent(commit);
  useEffect(() => {
    const timer = setTimeout(commitLater, SETTLE_MILLIS);
    return () => clearTimeout(timer);
  }, [text]);
  const leave = (): void => (typed === undefined ? setText(String(value)) : commit());
  return (
    <>
      <label>
        {label}
        <input
          type="number"
          min={0}
          max={max}
          value={text}
          aria-invalid={typed === undefined}
          onChange={({ target }) => setText(target.value)}
          onBlur={leave}
        />
      </label>
      {typed === undefined && text !== "" ? <small role="alert">{drillText.range({ max })}</small> : null}
    </>
  );
}
