import type { ExchangeView, NetworkView } from "@workbook/engine";
import { type ReactNode, useMemo, useState } from "react";
import { journeyText } from "../../text/journey.ts";
import { networkViewText } from "../../text/network-view.ts";
import type { ViewProps } from "../view-props.ts";
import { JourneyPlayer } from "./journey-player.tsx";
import { Queries } from "./overview.tsx";
import { hasPath } from "./path.ts";
import { queriesAround } from "./queries.ts";
import { withRoles } from "./roles.ts";
import { isSelected, stepsOf, titleOf } from "./steps.ts";
import { opensWithMap, Tracer } from "./tracer.tsx";
import "./network.css";

/** The Journey of one of the latest packets, with the tracer behind it. Without a packet, the network's devices. */
export function Network({
  data: rawView,
  alt = networkViewText.network(),
  options,
  live,
}: ViewProps<NetworkView>): ReactNode {
  const { packet = "", detail, show } = options;
  const { exchanges, exchange, onChoose } = useExchange(rawView, packet);
  const data = useMemo(() => withRoles(rawView, exchange), [rawView, exchange]);
  const steps = useMemo(() => (exchange === undefined ? [] : stepsOf(data, exchange, "path")), [data, exchange]);
  const [wantsTracer, setWantsTracer] = useState<boolean>();
  const hasJourney = exchange !== undefined && hasPath(exchange) && show !== "hops";
  const isInspecting = wantsTracer ?? opensWithMap({ data, options, live }, steps);
  const choice = exchange && <ExchangeChoice exchanges={exchanges} chosen={exchange.id} onChoose={onChoose} />;
  return (
    <div className="view net">
      {hasJourney && !isInspecting ? (
        <>
          <JourneyPlayer
            key={exchange.id}
            data={data}
            exchange={exchange}
            showsArp={detail === "arp"}
            playsAtOnce={live !== undefined}
            alt={alt}
          />
          <div className="view-bar net-bar">{choice}</div>
          <Queries queries={queriesAround(data, exchange)} chosen={exchange.id} onChoose={onChoose} />
        </>
      ) : (
        <Tracer data={data} alt={alt} options={options} live={live} exchange={exchange} onChoose={onChoose}>
          {choice}
        </Tracer>
      )}
      {hasJourney ? (
        <button type="button" className="net-inspect" onClick={() => setWantsTracer(!isInspecting)}>
          {isInspecting ? journeyText.back() : journeyText.inspect()}
        </button>
      ) : null}
    </div>
  );
}

interface Selection extends Omit<ExchangeChoiceProps, "chosen"> {
  readonly exchange: ExchangeView | undefined;
}

/** The reader's choice lasts until the next packet is sent. Otherwise the option `packet` selects the exchange. */
function useExchange(view: NetworkView, packet: string): Selection {
  const exchanges = packet === "none" ? [] : view.exchanges;
  const newest = exchanges.at(-1)?.id;
  const [choice, choose] = useState<{ readonly id: number; readonly newest: number | undefined }>();
  const chosen = exchanges.find(({ id }) => choice?.newest === newest && id === choice?.id);
  const exchange = chosen ?? exchanges.findLast((candidate) => isSelected(candidate, packet));
  return { exchanges, exchange, onChoose: (id) => choose({ id, newest }) };
}

interface ExchangeChoiceProps {
  readonly exchanges: readonly ExchangeView[];
  readonly chosen: number;
  readonly onChoose: (id: number) => void;
}

function ExchangeChoice({ exchanges, chosen, onChoose }: ExchangeChoiceProps): ReactNode {
  if (exchanges.length === 1) return null;
  return (
    <select
      aria-label={networkViewText.exchange()}
      value={chosen}
      onChange={({ target }) => onChoose(Number(target.value))}
    >
      {exchanges.map((exchange, index) => (
        <option key={exchange.id} value={exchange.id}>{`${index + 1}. ${titleOf(exchange)}`}</option>
      ))}
    </select>
  );
}
