// The rules that decided a trial, on a sign that hangs from its gate.
import type { ReactNode } from "react";
import { pathsPictureText } from "../../../text/paths-picture.ts";
import type { Box, Point, Size } from "../../../views/geometry.ts";
import { Chip, chipWidth } from "../../kit/shapes/chip.tsx";
import { LINE, wrap } from "../../kit/layout/fit.ts";
import { keep } from "../../kit/layout/phases.ts";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import type { Sign, Term } from "./model.ts";
import { remarkText, termText } from "./words.ts";

const TIP = 7;
const PADDING = 6;
const RULE_HEIGHT = 21;
const OR_WIDTH = 21;
const GAP = 4;
const LINES_MAX = { title: 2, remark: 3 };

export interface SignLayout extends Size {
  readonly titles: readonly string[];
  readonly rules: Sign["rules"];
  readonly remarks: readonly string[];
}

/** A low picture has only the rule that is at fault. Undefined if the sign would be empty. */
export function layOutSign(sign: Sign, width: number, isLow: boolean): SignLayout | undefined {
  const remarksMax = isLow ? 1 : LINES_MAX.remark;
  const titles = isLow ? [] : wrap(sign.title, width - PADDING, LINES_MAX.title, "bold");
  const rules = isLow ? keep(sign.rules, 1, (terms) => Number(terms.some(({ isAtFault }) => isAtFault))) : sign.rules;
  const remarks = remarkText(sign)
    .split("\n")
    .flatMap((line) => wrap(line, width - PADDING, remarksMax))
    .slice(0, remarksMax);
  const content = titles.length * LINE + rules.length * RULE_HEIGHT + remarks.length * LINE;
  return content === 0 ? undefined : { titles, rules, remarks, width, height: TIP + content + 2 * PADDING };
}

export function RulesSign(props: SignLayout & Point & { readonly tipX: number }): ReactNode {
  const { titles, rules, remarks, tipX, x, y, width, height } = props;
  const top = y + TIP;
  const left = x + PADDING;
  const titlesY = top + GAP;
  const rulesY = titlesY + titles.length * LINE;
  const remarksY = rulesY + rules.length * RULE_HEIGHT;
  const indent = rules.length > 1 ? OR_WIDTH : 0;
  const paint = { fill: INK.paper, stroke: INK.bad, strokeWidth: 1.5 };
  return (
    <>
      <rect x={x} y={top} width={width} height={height - TIP - GAP} rx={7} {...paint} />
      <path d={`M${tipX - TIP} ${top + 1}L${tipX} ${y - 1}L${tipX + TIP} ${top + 1}`} {...paint} />
      {titles.map((line, index) => (
        <Label key={index} x={left} y={titlesY + (index + 0.5) * LINE} anchor="start" font="bold" ink={INK.plain}>
          {line}
        </Label>
      ))}
      {rules.map((terms, index) => {
        const ruleY = rulesY + (index + 0.5) * RULE_HEIGHT;
        return (
          <g key={index}>
            {index === 0 ? null : (
              <Label x={left} y={ruleY} anchor="start" ink={INK.quiet}>
                {pathsPictureText.or()}
              </Label>
            )}
            <Terms terms={terms} x={left + indent} y={ruleY} width={width - 2 * PADDING - indent} />
          </g>
        );
      })}
      {remarks.map((line, index) => (
        <Label key={index} x={left} y={remarksY + (index + 0.5) * LINE} anchor="start" ink={INK.plain}>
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
