import type { ReactNode } from "react";
import { exploreText } from "../../../text/explore.ts";
import type { DrawingProps } from "../../contract.ts";
import { translateColumn, translateNote } from "./phrases.ts";
import type { CardsOptions, CardsPicture } from "./reader.ts";
import "./cards.css";

/** A row for each command, with a card for each line that it prints. */
export function Drawing({ data, options }: DrawingProps<CardsPicture, CardsOptions>): ReactNode {
  const { rows } = options;
  return (
    <div className="cards">
      {rows.map(({ label }, row) => {
        const cards = data[row] ?? [];
        return (
          <div key={row}>
            <strong>{label}</strong>
            <ul>
              {cards.map(({ title, note, tone }, index) => (
                <li key={`${index} ${title} ${note}`} data-tone={tone}>
                  <b>{translateColumn(title, options)}</b> <span>{translateNote(note, options)}</span>
                </li>
              ))}
              {cards.length === 0 ? <li data-empty="">{exploreText.none()}</li> : null}
            </ul>
          </div>
        );
      })}
    </div>
  );
}
