import type { ExchangeView, NetworkView } from "@workbook/engine";
import { type ReactNode, useMemo, useState } from "react";
import { networkViewText } from "../../text/network-view.ts";
import { Stepper } from "../stepper.tsx";
import type { ViewProps } from "../view-props.ts";
import { focusOn } from "./focus.ts";
import { MapPicture } from "./map-picture.tsx";
import { Overview } from "./overview.tsx";
import { PathPicture } from "./path-picture.tsx";
import { hasPath } from "./path.ts";
import { StepCard } from "./step-card.tsx";
import { type Detail, failureIn, type PacketStep, stepsOf } from "./steps.ts";
import { Texts } from "./texts.tsx";

const DETAILS: readonly (readonly [Detail, () => string])[] = [
  ["path", networkViewText.mainSteps],
  ["arp", networkViewText.withArp],
  ["all", networkViewText.everyHook],
];

interface Props extends ViewProps<NetworkView> {
  readonly alt: string;
  readonly exchange: ExchangeView | undefined;
  readonly onChoose: (exchange: number) => void;
  /** More controls, after the tracer's own. */
  readonly children: ReactNode;
}

/** The network's devices, and one exchange hop by hop. */
export function Tracer({ data, alt, options, live, exchange, onChoose, children }: Props): ReactNode {
  const { detail: initialDetail = "path", hosts } = options;
  const [detail, setDetail] = useState(initialDetail as Detail);
  const [chosenMap, setChosenMap] = useState<boolean>();
  const key = `${exchange?.id} ${detail}`;
  const [position, setPosition] = useState({ key, number: 0 });
  const steps = useMemo(
    () => (exchange === undefined ? [] : stepsOf(data, exchange, detail)),
    [data, exchange, detail],
  );
  const number = position.key === key ? Math.min(position.number, steps.length) : 0;
  const go = (to: number): void => setPosition({ key, number: to });
  const step = steps[number - 1];
  const wantsMap = chosenMap ?? opensWithMap({ data, options, live }, steps);
  return (
    <>
      <Picture
        data={data}
        exchange={exchange}
        steps={steps}
        number={number}
        alt={alt}
        hosts={hosts}
        wantsMap={wantsMap}
      />
      {exchange === undefined ? null : (
        <>
          <div className="view-bar net-bar">
            <Stepper key={key} number={number} count={steps.length} onGo={go} />
            <DetailChoice detail={detail} onChoose={setDetail} />
            <MapSwitch exchange={exchange} isOn={wantsMap} onSwitch={setChosenMap} />
            {children}
          </div>
          <div
            className="net-story"
            data-step={step === undefined ? undefined : ""}
            aria-live="polite"
            tabIndex={0}
            role="group"
            aria-label={networkViewText.story()}
          >
            {step === undefined ? (
              <Overview data={data} exchange={exchange} steps={steps} onGo={go} onChoose={onChoose} />
            ) : (
              <StepCard step={step} number={number} />
            )}
          </div>
        </>
      )}
      {exchange === undefined && live !== undefined ? <p className="view-note">{networkViewText.send()}</p> : null}
      <Texts data={data} steps={steps} hosts={focusOn(data, exchange, Number.POSITIVE_INFINITY, hosts)} />
    </>
  );
}

/** A reader whose own namespaces lose a packet needs to see how they are wired. */
export function opensWithMap({ data, options, live }: ViewProps<NetworkView>, steps: readonly PacketStep[]): boolean {
  if (live === undefined) return options["show"] === "devices";
  return (
    failureIn(steps) !== undefined &&
    data.hosts.some(({ namespaces }) => namespaces.some(({ kind }) => kind === "named"))
  );
}

interface PictureProps {
  readonly data: NetworkView;
  readonly exchange: ExchangeView | undefined;
  readonly steps: readonly PacketStep[];
  readonly number: number;
  readonly alt: string;
  readonly hosts: string | undefined;
  readonly wantsMap: boolean;
}

/** A host shows more namespaces than these only if a packet passes them. */
const NAMESPACES_MAX = 3;

function Picture({ data, exchange, hosts, wantsMap, ...shared }: PictureProps): ReactNode {
  const focused = useMemo(() => focusOn(data, exchange, NAMESPACES_MAX, hosts), [data, exchange, hosts]);
  const isPath = exchange !== undefined && hasPath(exchange) && !wantsMap;
  return (
    <div className="net-picture">
      {isPath ? (
        <PathPicture data={data} exchange={exchange} {...shared} />
      ) : (
        <MapPicture hosts={focused} {...shared} />
      )}
      {!isPath && data.moreHosts > 0 ? (
        <p className="view-note">{networkViewText.moreNodes({ count: data.moreHosts })}</p>
      ) : null}
    </div>
  );
}

function MapSwitch({
  exchange,
  isOn,
  onSwitch,
}: {
  readonly exchange: ExchangeView;
  readonly isOn: boolean;
  readonly onSwitch: (isOn: boolean) => void;
}): ReactNode {
  return hasPath(exchange) ? (
    <label className="view-check">
      <input type="checkbox" checked={isOn} onChange={({ target }) => onSwitch(target.checked)} />
      {networkViewText.map()}
    </label>
  ) : null;
}

function DetailChoice({
  detail,
  onChoose,
}: {
  readonly detail: Detail;
  readonly onChoose: (detail: Detail) => void;
}): ReactNode {
  return (
    <select
      aria-label={networkViewText.detail()}
      value={detail}
      onChange={({ target }) => onChoose(target.value as Detail)}
    >
      {DETAILS.map(([name, label]) => (
        <option key={name} value={name}>
          {label()}
        </option>
      ))}
    </select>
  );
}
