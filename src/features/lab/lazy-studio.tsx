import { type ComponentProps, type ReactNode, Suspense } from "react";
import { bootCluster, preloadParts, warmWorker } from "../../runtime/client/new-worker.ts";
import { loadView } from "../../pictures/views/load.ts";
import type { Studio } from "./studio.tsx";
import type { LabCard } from "../../runtime/protocol/card.ts";
import { loadBenchCard } from "../../ui/loading/use-card.ts";
import { useLoaded } from "../../ui/loading/use-loaded.ts";

export function loadStudio(): Promise<{ readonly Studio: typeof Studio }> {
  return import(/* webpackChunkName: "studio" */ "./studio.tsx");
}

type Props = Omit<ComponentProps<typeof Studio>, "card"> & {
  /** The id of a lab, or of a chapter's cluster. */
  readonly id: string;
};

/** The workbench. Its cluster boots while its code loads. */
export function LazyStudio({ id, ...props }: Props): ReactNode {
  const loadCard = async (): ReturnType<typeof loadBenchCard> => {
    const card = await loadBenchCard(id);
    preloadParts(card.parts);
    await loadView(card.view ?? "cluster");
    return card;
  };
  const [studio, card] =
    useLoaded(() => {
      bootCluster(id);
      return Promise.all([loadStudio(), loadCard()]);
    }) ?? [];
  return studio === undefined || card === undefined ? null : (
    <Suspense>
      <studio.Studio card={card} {...props} />
    </Suspense>
  );
}

/** Loads the workbench and the engine while the pointer is on its way to a button that needs them. */
export function warmStudio(): void {
  // A failure is reported when the workbench is opened.
  void loadStudio().catch(() => undefined);
  warmWorker();
}

export function warmLab({ parts }: LabCard): void {
  warmStudio();
  preloadParts(parts);
}
