import { centerText, centerOf, leftAlignText, LINE_HEIGHT, type FigureScene, type Shape, wrap } from "./scene.ts";
import type { TimelineSpec } from "./spec.ts";

const MARGIN = 18;
const BADGE_WIDTH = 17;

export function layOutTimeline({ unit, ticks, rows }: TimelineSpec, width: number): FigureScene {
  const first = ticks[0] ?? 0;
  const last = ticks.at(-1) ?? 1;
  const xOf = (time: number): number => {
    if (time < first || time > last) throw new Error(`${time} is outside the ticks`);
    return MARGIN + ((time - first) / (last - first)) * (width - 2 * MARGIN);
  };
  const shapes: Shape[] = [];
  const steps: string[] = [];
  const problems: string[] = [];
  let y = 0;
  for (const { label, spans = [], marks = [] } of rows) {
    const title = wrap(width - 2 * MARGIN, [label, "tag"]);
    shapes.push(...leftAlignText(title, { x: MARGIN + 4, y }));
    y += title.height + 3;
    const bars = spans.map((span) => ({
      ...span,
      text: wrap(xOf(span.to) - xOf(span.from) - 4, [span.label, "note"]),
    }));
    const height = Math.max(LINE_HEIGHT, ...bars.map(({ text }) => text.height)) + 8;
    for (const { from, to, tone, text } of bars) {
      const rect = { x: xOf(from), y, width: xOf(to) - xOf(from), height };
      shapes.push({ kind: "box", tone, ...rect }, ...centerText(text, centerOf(rect)));
      problems.push(...text.problems);
    }
    for (const { at, step, tone = "plain" } of marks) {
      const x = xOf(at);
      if (step === undefined) shapes.push({ kind: "box", tone, x: x - 4, y, width: 8, height });
      else shapes.push({ kind: "badge", number: steps.push(step), x, y: y + height / 2 });
    }
    const badges = marks.filter(({ step }) => step !== undefined).map(({ at }) => xOf(at));
    if (badges.some((x, index) => Math.abs(x - (badges[index - 1] ?? -Infinity)) < BADGE_WIDTH))
      problems.push(`the marks of "${label}" overlap`);
    if (bars.length > 0 && marks.length > 0)
      problems.push(`"${label}" has both spans and marks: give each its own row`);
    y += height + 8;
  }
  const axis = ticks.flatMap((tick): readonly Shape[] => [
    { kind: "line", from: { x: xOf(tick), y: 0 }, to: { x: xOf(tick), y }, stroke: { heads: 0, tone: "faint" } },
    ...centerText(wrap(width, [String(tick), "note"]), { x: xOf(tick), y: y + 10 }),
  ]);
  const axisTitle = centerText(wrap(width, [unit, "note"]), { x: width / 2, y: y + 28 });
  return { width, height: y + 38, shapes: [...axis, ...axisTitle, ...shapes], steps, problems };
}
