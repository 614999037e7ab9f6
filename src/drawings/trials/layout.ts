// The roads are sorted by what the task wants, so a mistake stands out in either group.
import { type Box, clamp } from "../../views/geometry.ts";
import { chipWidth } from "../kit/chip.tsx";
import { widthOf } from "../kit/fit.ts";
import { keep, ROOMY_HEIGHT } from "../kit/phases.ts";
import type { Road, TrialsContent } from "./model.ts";
import type { Party } from "./outcomes.ts";
import { signHeight } from "./sign.tsx";
import { labelText } from "./words.ts";

export interface Row {
  readonly road: Road;
  readonly y: number;
}

/** Neighboring rows with one sender, or one destination. */
export interface Run {
  readonly party: Party;
  readonly top: number;
  readonly bottom: number;
}

export interface Layout {
  readonly rows: readonly Row[];
  readonly headings: readonly { readonly mustPass: boolean; readonly y: number }[];
  readonly targets: readonly Run[];
  readonly rowHeight: number;
  readonly roadStart: number;
  readonly wallX: number;
  readonly roadEnd: number;
  /** The rules below the culprit's road. */
  readonly sign: Box | undefined;
  readonly omitted: number;
}

export const SENDER_ICON = 30;
const HEADING = 18;
const ROW = { min: 25, max: 58 };
const TARGET_WIDTH = { min: 54, share: 0.22 };
const SENDER_SHARE = 0.26;
const AFTER_WALL = { min: 66, share: 0.23 };

export function layOut({ trials, culprit }: TrialsContent, area: Box): Layout {
  const explained = trials[culprit ?? -1];
  const senderWidth = Math.max(...trials.flatMap(({ from }) => [widthOf(from.name), widthOf(from.namespace ?? "")]));
  const roadStart = area.x + SENDER_ICON + Math.min(senderWidth + 7, area.width * SENDER_SHARE - SENDER_ICON / 2);
  const targetWidth = Math.max(
    ...trials.flatMap(({ to, portName = "" }) =>
      [to.name, to.namespace ?? "", portName].map((text) => widthOf(text, "bold")),
    ),
  );
  const roadEnd = area.x + area.width - clamp(targetWidth + 12, TARGET_WIDTH.min, area.width * TARGET_WIDTH.share);
  const signWidth = roadEnd - area.x - SENDER_ICON;
  const extra = explained?.sign === undefined ? 0 : signHeight(explained.sign, signWidth, area.height < ROOMY_HEIGHT);
  const free = area.height - extra;
  const rankOf = (road: Road): number =>
    2 * Number(!road.isGood) + Number(road === explained || road.wasRepaired === true);
  const kept = keep(trials, (free - 2 * HEADING) / ROW.min, rankOf);
  const groups = [true, false]
    .map((mustPass) => kept.filter((road) => road.mustPass === mustPass))
    .filter(({ length }) => length > 0);
  const rowHeight = Math.min(ROW.max, (free - groups.length * HEADING) / kept.length);
  let y = area.y + (free - groups.length * HEADING - kept.length * rowHeight) / 2;
  const headings: { mustPass: boolean; y: number }[] = [];
  const rows: Row[] = [];
  let sign: Box | undefined;
  for (const group of groups) {
    headings.push({ mustPass: group[0]?.mustPass === true, y: y + HEADING / 2 });
    y += HEADING;
    for (const road of group) {
      rows.push({ road, y: y + rowHeight / 2 });
      y += rowHeight;
      if (road !== explained || extra === 0) continue;
      sign = { x: area.x + SENDER_ICON - 4, y, width: signWidth, height: extra };
      y += extra;
    }
  }
  const labelWidth = Math.max(...trials.map((road) => chipWidth(`${labelText(road)} ${road.portName ?? ""}`)));
  const wallX = Math.min(
    Math.max(roadStart + labelWidth + 32, (roadStart + roadEnd) / 2 - 24),
    roadEnd - Math.max(AFTER_WALL.min, area.width * AFTER_WALL.share),
  );
  return {
    rows,
    headings,
    targets: targetsOf(rows, rowHeight),
    rowHeight,
    roadStart,
    wallX,
    roadEnd,
    sign,
    omitted: trials.length - kept.length,
  };
}

function targetsOf(rows: readonly Row[], rowHeight: number): readonly Run[] {
  const runs: Run[] = [];
  for (const { road, y } of rows) {
    const last = runs.at(-1);
    const isSame = last?.party.name === road.to.name && last.party.namespace === road.to.namespace;
    const run = { party: road.to, top: isSame ? last.top : y - rowHeight / 2 + 1.5, bottom: y + rowHeight / 2 - 1.5 };
    runs.splice(runs.length - Number(isSame), 1, run);
  }
  return runs;
}
