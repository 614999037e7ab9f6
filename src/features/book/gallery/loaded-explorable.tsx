import { type ReactNode, useState } from "react";
import type { Values } from "../../../runtime/protocol/explorable.ts";
import { ExplorableFigure } from "../../../pictures/explorable/explorable.tsx";
import { useExplorableCard } from "./use-explorable-card.ts";

function figureOf(id: string): Element | null {
  return typeof document === "undefined" ? null : document.querySelector(`[data-explorable="${id}"]`);
}

/** Replaces the server-rendered figure, and keeps any settings that the reader has already changed in it. */
export function LoadedExplorable({ id, isOpening }: { readonly id: string; readonly isOpening: boolean }): ReactNode {
  const card = useExplorableCard(id);
  const [takeSettings] = useState(() => {
    const inputs = Array.from(figureOf(id)?.querySelectorAll<HTMLInputElement>("[data-control]") ?? []);
    return (): Values =>
      Object.fromEntries(
        inputs
          .filter(({ type, checked }) => type !== "radio" || checked)
          .map(({ dataset, type, checked, value }) => [
            dataset["control"] ?? "",
            type === "checkbox" ? checked : value,
          ]),
      );
  });
  return <ExplorableFigure card={card} isOpening={isOpening} takeSettings={takeSettings} />;
}
