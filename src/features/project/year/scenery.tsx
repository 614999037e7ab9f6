// What sets one day's street apart from the others. It follows the story, and says nothing about how a shop fares.
import type { ReactNode } from "react";
import { seasonOf, type Season, type ToldYear } from "../story/year-story.ts";

export interface Scenery {
  readonly season?: Season;
  /** The colors of the teas in the window. */
  readonly teas: readonly string[];
  readonly occasion?: "party" | "gifts" | "parcels" | "rain" | "snow" | "night" | undefined;
}

const TEAS = ["#b5c95a", "#8a3f16", "#c8502a", "#dba43a"];
const OCCASIONS: Readonly<Record<string, Scenery["occasion"]>> = {
  open: "party",
  "hung-report": "rain",
  "large-order": "parcels",
  "false-alarm": "night",
  "memory-leak": "rain",
  "dropped-table": "night",
  migration: "gifts",
  rush: "party",
  "lost-node": "snow",
  drift: "night",
  "bad-commit": "snow",
};

/** A teacher's project has a plain street. */
export function sceneryOf(year: ToldYear, index: number): Scenery {
  const { days } = year.plan;
  const day = days[index];
  const season = seasonOf(year, index);
  if (season === undefined || day === undefined) return { teas: [] };
  const hasOolong = index >= days.findIndex(({ id }) => id === "good-release");
  return { season, teas: hasOolong ? TEAS : TEAS.slice(0, -1), occasion: OCCASIONS[day.id] };
}

interface Props {
  readonly occasion: Scenery["occasion"];
  readonly share: number;
}

/** It is drawn behind the house. */
export function Occasion({ occasion, share }: Props): ReactNode {
  switch (occasion) {
    case "party":
      return <Bunting />;
    case "gifts":
      return <Boxes color="#6a5bd0" />;
    case "parcels":
      return <Boxes color="#b58a55" />;
    case "rain":
      return <path d={scatter("l-2 8", 900 * share)} stroke="#6f93bd" strokeWidth={1.5} />;
    case "snow":
      return <path d={scatter("h.1", 150 * share)} stroke="white" strokeWidth={5} />;
    case "night":
      return <path d={scatter("h.1", 0)} stroke="#f4eddc" strokeWidth={1.5} />;
    case undefined:
      return null;
  }
}

/** Repeats a stroke all over the sky. */
function scatter(stroke: string, fallen: number): string {
  return Array.from({ length: 60 }, (_, index) => `M${index * 8} ${(37 * index ** 2 + fallen) % 173}${stroke}`).join(
    "",
  );
}

/** A string of flags runs from each side of the street up to the roof. */
function Bunting(): ReactNode {
  return ["translate(0 62) skewY(-15)", "translate(480 90) scale(-1 1) skewY(-15)"].map((transform) => (
    <g key={transform} transform={transform}>
      {TEAS.map((color, index) => (
        <path key={color} d={`M${3 + index * 22} 0h18l-9 18Z`} fill={color} />
      ))}
      <path d="M0 0h100" stroke="var(--edge)" />
    </g>
  ));
}

function Boxes({ color }: { readonly color: string }): ReactNode {
  return ["396 150", "432 150", "414 119", "60 150"].map((corner) => (
    <g key={corner} transform={`translate(${corner})`}>
      <rect width={34} height={30} rx={2} fill={color} />
      <path d="M17 1v28M1 12h32" stroke="#f4eddc" strokeWidth={2.5} />
    </g>
  ));
}
