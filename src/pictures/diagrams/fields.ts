import { centerText, centerOf, leftAlignText, type FigureScene, type Shape, wrap } from "./scene.ts";
import type { FieldsSpec } from "./spec.ts";

/** Lays out rows of adjacent boxes, such as the fields of a packet header. */
export function layOutFields({ rows }: FieldsSpec, width: number): FigureScene {
  const shapes: Shape[] = [];
  const problems: string[] = [];
  let y = 1;
  for (const [index, { label, fields }] of rows.entries()) {
    const title = wrap(width, [label, "tag"]);
    if (label !== undefined) {
      y += index === 0 ? 0 : 10;
      shapes.push(...leftAlignText(title, { x: 1, y }));
      y += title.height + 4;
    }
    const unitWidth = (width - 2) / fields.reduce((sum, { size = 1 }) => sum + size, 0);
    const cells = fields.map(({ label, note, tone, size = 1 }) => ({
      tone,
      width: size * unitWidth,
      text: wrap(size * unitWidth - 6, [label, "label"], [note, "note"]),
    }));
    const height = Math.max(...cells.map(({ text }) => text.height)) + 14;
    let x = 1;
    for (const cell of cells) {
      const rect = { x, y, width: cell.width - 2, height };
      shapes.push({ kind: "box", tone: cell.tone, ...rect }, ...centerText(cell.text, centerOf(rect)));
      problems.push(...cell.text.problems);
      x += cell.width;
    }
    y += height + 3;
  }
  return { width, height: y, shapes, steps: [], problems };
}
