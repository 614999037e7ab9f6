import { type ComponentType, lazy } from "react";
import { COMPONENTS } from "./components.ts";
import type { DrawingProps } from "./contract.ts";

export type DrawingComponent = ComponentType<DrawingProps<unknown>>;

/** A drawing keeps its first component, because another one would mount it again. */
const components = new Map<string, DrawingComponent>();

/** It suspends until its code has loaded. The caller must pass the data of the reader with the same name. */
export function pictureComponentOf(view: string): DrawingComponent {
  const component = components.get(view) ?? lazy(async () => ({ default: await loadComponent(view) }));
  components.set(view, component);
  return component;
}

/** A drawing without a component of its own is a sketch. */
export async function loadComponent(view: string): Promise<DrawingComponent> {
  const { Drawing } = await (COMPONENTS[view]?.() ?? import("./sketch/sketch.tsx"));
  return Drawing as DrawingComponent;
}
