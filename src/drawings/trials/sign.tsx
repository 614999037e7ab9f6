// The rules that decided a trial, on a sign that hangs from its gate.
import type { ReactNode } from "react";
import { pathsPictureText } from "../../text/paths-picture.ts";
import type { Box } from "../../views/geometry.ts";
import { Chip, chipWidth } from "../kit/chip.tsx";
import { LINE, wrap } from "../kit/fit.ts";
import { keep } from "../kit/phases.ts";
import { INK, Label } from "../kit/strokes.tsx";
import type { Sign, Term } from "./model.ts";
import { remarkText, termText } from "./words.ts";

const TIP = 7;
const PADDING = 6;
const RULE = 21;
const GAP = 4;
const LINES_MAX = 3;
const LOW_HEIGHT_MAX = 50;

interface Shown {
  readonly titles: readonly string[];
  readonly rules: Sign["rules"];
  readonly lines: readonly string[];
}

/** A low picture has only the rule that is at fault. */
function shownOf(sign: Sign, width: number, isLow: boolean): Shown {
  const linesMax = isLow ? 1 : LINES_MAX;
  const lines = remarkText(sign)
    .split("\n")
    .flatMap((line) => wrap(line, width - PADDING, linesMax))
    .slice(0, linesMax);
  if (!isLow) return { titles: wrap(sign.title, width - PADDING, 2, "bold"), rules: sign.rules, lines };
  return { titles: [], rules: keep(sign.rules, 1, (terms) => Number(terms.some(({ isAtFault }) => isAtFault))), lines };
}

export function signHeight(sign: Sign, width: number, isLow: boolean): number {
  const { titles, rules, lines } = shownOf(sign, width, isLow);
  const content = titles.length * LINE + rules.length * RULE + lines.length * LINE;
  return content === 0 ? 0 : TIP + content + 2 * PADDING;
}

interface Props extends Box {
  readonly sign: Sign;
  readonly tipX: number;
}

export function RulesSign({ sign, tipX, x, y, width, height }: Props): ReactNode {
  const { titles, rules, lines } = shownOf(
    sign,
    width,
    height < LOW_HEIGHT_MAX && height !== signHeight(sign, width, false),
  );
  const top = y + TIP;
  const indent = rules.length > 1 ? RULE : 0;
  const rulesY = top + GAP + titles.length * LINE;
  return (
    <>
      <rect
        x={x}
        y={top}
        width={width}
        height={height - TIP - GAP}
        rx={7}
        fill={INK.paper}
        stroke={INK.bad}
        strokeWidth={1.5}
      />
      <path
        d={`M${tipX - TIP} ${top + 1}L${tipX} ${y - 1}L${tipX + TIP} ${top + 1}`}
        fill={INK.paper}
        stroke={INK.bad}
        strokeWidth={1.5}
      />
      {titles.map((line, index) => (
        <Label
          key={index}
          x={x + PADDING}
          y={top + GAP + (index + 0.5) * LINE}
          anchor="start"
          font="bold"
          ink={INK.plain}
        >
          {line}
        </Label>
      ))}
      {rules.map((terms, index) => (
        <g key={index}>
          <Label
            x={x + PADDING}
            y={rulesY + (index + 0.5) * RULE}
            anchor="start"
            ink={INK.quiet}
            opacity={Math.sign(index)}
          >
            {pathsPictureText.or()}
          </Label>
          <Terms
            terms={terms}
            x={x + PADDING + indent}
            y={rulesY + (index + 0.5) * RULE}
            width={width - 2 * PADDING - indent}
          />
        </g>
      ))}
      {lines.map((line, index) => (
        <Label
          key={index}
          x={x + PADDING}
          y={rulesY + rules.length * RULE + (index + 0.5) * LINE}
          anchor="start"
          ink={INK.plain}
        >
          {line}
        </Label>
      ))}
    </>
  );
}

/** Where not all terms fit, the last ones that are not at fault are left out. */
function Terms({ terms: all, x, y, width }: Omit<Box, "height"> & { readonly terms: readonly Term[] }): ReactNode {
  const widthsOf = (some: readonly Term[]): readonly number[] =>
    some.map((term) => Math.min(width, chipWidth(termText(term))));
  const choices = all.map((_, dropped) => keep(all, all.length - dropped, ({ isAtFault }) => Number(isAtFault)));
  const terms = choices.find((some) => widthsOf(some).reduce((sum, one) => sum + one + GAP, -GAP) <= width) ?? [];
  const widths = widthsOf(terms);
  return terms.map((term, index) => (
    <Chip
      key={term.kind}
      x={x + widths.slice(0, index).reduce((sum, earlier) => sum + earlier + GAP, 0)}
      y={y}
      text={termText(term)}
      tone={term.isAtFault ? "alarm" : "plain"}
      anchor="start"
      widthMax={width}
    />
  ));
}
