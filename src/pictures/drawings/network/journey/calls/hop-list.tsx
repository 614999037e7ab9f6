import "./calls.css";
import type { ReactNode } from "react";
import { journeyText } from "../../../../text/journey.ts";
import { arrowOf, stopsOf, titleOf } from "../stops.ts";
import type { CallsPicture } from "./model.ts";
import { shortened } from "./drawn-path.ts";

/** Empty for the data of a journey without `calls`. */
export function OwnHops({ data }: { readonly data: unknown }): ReactNode {
  return (data as Partial<CallsPicture>).connections === undefined ? null : (
    <section aria-label={journeyText.ownPacket()}>
      <b>{journeyText.ownPacket()}</b>
      <HopList data={data as CallsPicture} />
    </section>
  );
}

/** Each request hop by hop, and a reply only if it is lost. */
export function HopList({ data }: { readonly data: CallsPicture }): ReactNode {
  const { places, connections, lastPlayed, unsent } = data;
  const listed = connections.filter(({ isLookup }, index) => !isLookup || index === lastPlayed);
  return (
    <ol className="journey-hops">
      {unsent === undefined ? null : <li>{journeyText.unsent()}</li>}
      {listed.map(({ label, trips, cover }, index) => (
        <li key={index}>
          {cover === undefined ? null : <b>{label} ?</b>}
          {data.trips.slice(...trips).map((trip, position) => {
            const end = trip.beats.at(-1);
            const isLost = end?.kind === "end" && end.outcome !== "arrived";
            return trip.kind === "arp" || (trip.isReturn && !isLost && trip.says === undefined) ? null : (
              <p key={position}>
                <b>{titleOf(trip, journeyText)}</b> <code>{arrowOf(trip)}</code>
                <br />
                {stopsOf(shortened(trip, data.shortcuts), places, journeyText).map(({ name, notes }, stop) => (
                  <span key={stop}>
                    {stop === 0 ? name : ` › ${name}`}
                    {notes.length === 0 ? null : <i>{` ${notes.join(" · ")}`.replace(" ✓", "\u00A0✓")}</i>}
                  </span>
                ))}
              </p>
            );
          })}
        </li>
      ))}
    </ol>
  );
}
