import { layOutDiagram } from "./diagram.ts";
import { layOutFields } from "./fields.ts";
import type { FigureScene } from "./scene.ts";
import { layOutSequence } from "./sequence.ts";
import type { FigureSpec } from "./spec.ts";
import { layOutTimeline } from "./timeline.ts";

/** A figure is laid out twice, so that its text keeps its size on a phone. The style sheet shows the one that fits. */
export function layOut(spec: FigureSpec): { readonly narrow: FigureScene; readonly wide: FigureScene } {
  return { narrow: sceneOf(spec, 330), wide: sceneOf(spec, 600) };
}

function sceneOf(spec: FigureSpec, width: number): FigureScene {
  switch (spec.kind) {
    case "diagram":
      return layOutDiagram(spec, width);
    case "sequence":
      return layOutSequence(spec, width);
    case "timeline":
      return layOutTimeline(spec, width);
    case "fields":
      return layOutFields(spec, width);
  }
}
