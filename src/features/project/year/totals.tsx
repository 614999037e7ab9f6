import { totalOf } from "@workbook/labs";
import type { ReactNode } from "react";
import type { ToldYear } from "../story/year-story.ts";
import { yearText } from "../text/year.ts";
import { distinctSides, sideTitle, totalText } from "./wording.ts";

/** Each measure's sum for each side. */
export function Totals({ plan, sides }: ToldYear): ReactNode {
  return (
    <details className="year-totals">
      <summary>{yearText.totals()}</summary>
      <table>
        <thead>
          <tr>
            <th scope="col">{yearText.measureColumn()}</th>
            {distinctSides(sides).map((side, index) => (
              <th key={index} scope="col">
                {sideTitle(side)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {plan.measures.map((measure, index) => (
            <tr key={measure}>
              <th scope="row">{yearText[`measure.${measure}`]()}</th>
              {distinctSides(sides).map(({ samples }, side) => (
                <td key={side}>{totalText(measure, totalOf(samples, index))}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  );
}
