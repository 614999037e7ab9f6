import { rectAround, centerText, type FigureScene, type Shape, wrap } from "./scene.ts";
import type { SequenceSpec } from "./spec.ts";

/** Lays out a sequence diagram: a lifeline for each lane, and the messages from top to bottom. */
export function layOutSequence({ lanes, messages }: SequenceSpec, width: number): FigureScene {
  const laneWidth = width / lanes.length;
  const xOf = (name: string): number => {
    if (!lanes.includes(name)) throw new Error(`"${name}" is not one of the lanes`);
    return (lanes.indexOf(name) + 0.5) * laneWidth;
  };
  const heads = lanes.map((name) => ({
    x: xOf(name),
    text: wrap(laneWidth - 6, [name, laneWidth < 100 ? "note" : "label"]),
  }));
  const headHeight = Math.max(...heads.map(({ text }) => text.height)) + 14;
  const shapes: Shape[] = [];
  const problems = heads.flatMap(({ text }) => text.problems);
  let y = headHeight + 12;
  for (const { from, to, label, dashed, tone } of messages) {
    const start = xOf(from);
    const end = xOf(to ?? from);
    const text = wrap(Math.max(Math.abs(end - start) - 12, 180), [label, to === undefined ? "note" : "tag"]);
    const size = { width: text.width + 12, height: text.height + (to === undefined ? 10 : 0) };
    const x = Math.min(Math.max((start + end) / 2, size.width / 2 + 1), width - size.width / 2 - 1);
    const center = { x, y: y + size.height / 2 };
    y += size.height + 5;
    if (to === undefined) shapes.push({ kind: "box", tone, ...rectAround(center, size) });
    else shapes.push({ kind: "line", from: { x: start, y }, to: { x: end, y }, stroke: { heads: 1, dashed, tone } });
    shapes.push(...centerText(text, center));
    problems.push(...text.problems);
    y += to === undefined ? 6 : 13;
  }
  const lifelines = heads.flatMap(({ x, text }): readonly Shape[] => {
    const center = { x, y: 1 + headHeight / 2 };
    return [
      { kind: "line", from: center, to: { x, y }, stroke: { heads: 0, tone: "faint" } },
      {
        kind: "box",
        tone: "focus",
        ...rectAround(center, { width: laneWidth - (laneWidth < 100 ? 3 : 10), height: headHeight }),
      },
      ...centerText(text, center),
    ];
  });
  return { width, height: y, shapes: [...lifelines, ...shapes], steps: [], problems };
}
