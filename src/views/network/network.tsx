import type { ExchangeView, NetworkView } from "@workbook/engine";
import { type ReactNode, useMemo, useState } from "react";
import { Stepper } from "../stepper.tsx";
import type { ViewProps } from "../view-props.ts";
import { focusOn } from "./layout.ts";
import { Overview } from "./overview.tsx";
import { Picture } from "./picture.tsx";
import { withRoles } from "./roles.ts";
import { StepCard } from "./step-card.tsx";
import { type Detail, stepsOf, titleOf } from "./steps.ts";
import { Texts } from "./texts.tsx";
import "./network.css";

const DETAILS: readonly (readonly [Detail, string])[] = [
  ["path", "Main steps"],
  ["arp", "With ARP"],
  ["all", "Every hook"],
];

/** The network, and the latest packets hop by hop. */
export function Network({ data: given, alt = "The network", options, live }: ViewProps<NetworkView>): ReactNode {
  const { packet = "", detail: wanted = "path", hosts } = options;
  const exchanges = packet === "none" ? [] : given.exchanges;
  const newest = exchanges.at(-1)?.id;
  // A choice lasts until the next packet is sent.
  const [choice, choose] = useState<{ readonly id: number; readonly newest: number | undefined }>();
  const [detail, setDetail] = useState(wanted as Detail);
  const chosen = exchanges.find(({ id }) => choice?.newest === newest && id === choice?.id);
  const exchange = chosen ?? exchanges.findLast((one) => titleOf(one).includes(packet));
  const data = useMemo(() => withRoles(given, exchange), [given, exchange]);
  const key = `${exchange?.id} ${detail}`;
  const [position, setPosition] = useState({ key, number: 0 });
  const steps = useMemo(
    () => (exchange === undefined ? [] : stepsOf(data, exchange, detail)),
    [data, exchange, detail],
  );
  const number = position.key === key ? Math.min(position.number, steps.length) : 0;
  const go = (to: number): void => setPosition({ key, number: to });
  const step = steps[number - 1];
  return (
    <div className="view net" data-has-packet={exchange === undefined ? undefined : ""}>
      <Picture
        data={data}
        exchange={exchange}
        steps={steps}
        number={number}
        alt={alt}
        hosts={hosts}
        isLive={live !== undefined}
      />
      {exchange === undefined ? null : (
        <>
          <div className="view-bar net-bar">
            <Stepper key={key} number={number} count={steps.length} onGo={go} />
            <ExchangeChoice exchanges={exchanges} chosen={exchange.id} onChoose={(id) => choose({ id, newest })} />
            <DetailChoice detail={detail} onChoose={setDetail} />
          </div>
          <div
            className="net-story"
            data-step={step === undefined ? undefined : ""}
            aria-live="polite"
            tabIndex={0}
            role="group"
            aria-label="What happens"
          >
            {step === undefined ? (
              <Overview
                data={data}
                exchange={exchange}
                steps={steps}
                onGo={go}
                onChoose={(id) => choose({ id, newest })}
              />
            ) : (
              <StepCard step={step} number={number} />
            )}
          </div>
        </>
      )}
      {exchange === undefined && live !== undefined ? (
        <p className="view-note">Send a packet with ping, curl or nslookup to follow it hop by hop.</p>
      ) : null}
      <Texts data={data} steps={steps} hosts={focusOn(data, exchange, Number.POSITIVE_INFINITY, hosts)} />
    </div>
  );
}

interface ExchangeChoiceProps {
  readonly exchanges: readonly ExchangeView[];
  readonly chosen: number;
  readonly onChoose: (id: number) => void;
}

function ExchangeChoice({ exchanges, chosen, onChoose }: ExchangeChoiceProps): ReactNode {
  if (exchanges.length === 1) return null;
  return (
    <select aria-label="Exchange" value={chosen} onChange={({ target }) => onChoose(Number(target.value))}>
      {exchanges.map((one, index) => (
        <option key={one.id} value={one.id}>{`${index + 1}. ${titleOf(one)}`}</option>
      ))}
    </select>
  );
}

function DetailChoice({
  detail,
  onChoose,
}: {
  readonly detail: Detail;
  readonly onChoose: (detail: Detail) => void;
}): ReactNode {
  return (
    <select aria-label="Level of detail" value={detail} onChange={({ target }) => onChoose(target.value as Detail)}>
      {DETAILS.map(([name, label]) => (
        <option key={name} value={name}>
          {label}
        </option>
      ))}
    </select>
  );
}
