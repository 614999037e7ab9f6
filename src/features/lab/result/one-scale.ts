import type { LabDrawing } from "../../../runtime/protocol/lab-picture.ts";

interface Window {
  readonly from: number;
  readonly to: number;
}

/** Gives drawings the same time axis, if they have one. Each then stops where its own run ends. */
export function onOneScale(drawings: readonly LabDrawing[]): readonly LabDrawing[] {
  const windows = drawings.flatMap((drawing) => windowOf(drawing) ?? []);
  const from = Math.min(...windows.map((window) => window.from));
  const to = Math.max(...windows.map((window) => window.to));
  return drawings.map((drawing) => {
    const own = windowOf(drawing);
    if (own === undefined || to <= from) return drawing;
    const axis = drawing.options.view === "lanes" ? { window: { from, to } } : { length: to };
    const pictures = [{ ...(drawing.snapshot.pictures[0] as object), ...axis }];
    const hold = (own.from + drawing.hold * (own.to - own.from) - from) / (to - from);
    return { ...drawing, snapshot: { ...drawing.snapshot, pictures }, hold };
  });
}

function windowOf({ options, snapshot }: LabDrawing): Window | undefined {
  const [data] = snapshot.pictures;
  if (options.view === "lanes") return (data as { readonly window: Window }).window;
  return options.view === "lifelines" ? { from: 0, to: (data as { readonly length: number }).length } : undefined;
}
