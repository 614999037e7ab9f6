// Loads a lab's screens when they are needed, so that a chapter's page does not include them. A lab has two:
// `FirstFrame` is static and appears at once, and `Studio` replaces it when the simulated cluster is running.
import { type ComponentProps, type ReactNode, Suspense, useState } from "react";
import { bootCluster, preloadParts, warmWorker } from "../../runtime/client/new-worker.ts";
import { loadView } from "../../pictures/views/load.ts";
import type { Studio } from "./screens/studio.tsx";
import { labText } from "../../text/lab.ts";
import type { OpenLab } from "../../ui/use-open-lab.ts";
import type { FirstFrame } from "./screens/first-frame.tsx";
import { type BenchCard, isAidedLevel, type LabCard } from "../../runtime/protocol/card.ts";
import { loadBenchCard } from "../../ui/loading/use-card.ts";
import { useLoaded } from "../../ui/loading/use-loaded.ts";

/** Shows a lab that has been started: its first frame, until the running lab is ready. */
export function StartedLab({ card, open }: { readonly card: LabCard; readonly open: OpenLab }): ReactNode {
  const [isReady, setReady] = useState(false);
  const preloaded = firstFrames.get(card.id);
  const first = useLoaded(() => loadFirstFrame(card), preloaded);
  if (first === undefined) return open.isShown ? <p className="studio-wait">{labText.starting()}</p> : null;
  return (
    <>
      <LazyStudio
        id={card.id}
        open={open}
        onReady={setReady}
        precomputed={first.card.precomputed === undefined ? undefined : first.card}
      />
      {isReady || !open.isShown ? null : <first.FirstFrame card={first.card} open={open} />}
    </>
  );
}

interface LoadedFirstFrame {
  readonly FirstFrame: typeof FirstFrame;
  /** The lab's full data. A `LabCard` has only what its box in the chapter needs. */
  readonly card: BenchCard;
}

/** Those that have been loaded, by the id of their lab. */
const firstFrames = new Map<string, LoadedFirstFrame>();

/** Loads and caches the component and the data that show a lab before its engine runs. */
export async function loadFirstFrame({ id, view }: Pick<LabCard, "id" | "view">): Promise<LoadedFirstFrame> {
  const [labModule, card] = await Promise.all([
    import("./screens/first-frame.tsx"),
    loadBenchCard(id),
    // The code of the lab's picture only has to be loaded, so its result is not used.
    view === undefined ? undefined : loadView(view),
  ]);
  // An aided level, which is any but the last of its series, has screens of its own.
  const levelModule = isAidedLevel(card) ? await import("./screens/level-first-frame.tsx") : undefined;
  const first = { FirstFrame: levelModule?.LevelFirstFrame ?? labModule.FirstFrame, card };
  firstFrames.set(id, first);
  return first;
}

/** Loads `Studio` with the screens of a lab and of a chapter's cluster. */
export async function loadStudio(): Promise<Record<"LabScreen" | "ChapterScreen", Screen> & StudioModule> {
  const [studio, { LabScreen }, { ChapterScreen }] = await Promise.all([
    import(/* webpackChunkName: "studio" */ "./screens/studio.tsx"),
    import(/* webpackChunkName: "studio" */ "./screens/lab-screen.tsx"),
    import(/* webpackChunkName: "studio" */ "./chapter-cluster/chapter-screen.tsx"),
  ]);
  return { Studio: studio.Studio, LabScreen, ChapterScreen };
}

interface StudioModule {
  readonly Studio: typeof Studio;
}

type Screen = ComponentProps<typeof Studio>["Screen"];

/** What `LazyStudio` loads itself. Its caller gives the other props of `Studio`. */
interface LoadedStudio extends StudioModule {
  readonly card: BenchCard;
  readonly Screen: Screen;
}

type Props = Omit<ComponentProps<typeof Studio>, keyof LoadedStudio> & {
  /** The id of a lab, or of a chapter's cluster. */
  readonly id: string;
  /** The card of a lab whose beginning is precomputed. */
  readonly precomputed?: BenchCard | undefined;
};

/** Loads and shows `Studio`, the running lab. */
export function LazyStudio({ id, precomputed, ...props }: Props): ReactNode {
  const loaded = useLoaded(() => (precomputed === undefined ? loadWhileBooting(id) : loadScreen(precomputed)));
  if (loaded === undefined) return null;
  return (
    <Suspense>
      <loaded.Studio card={loaded.card} Screen={loaded.Screen} {...props} />
    </Suspense>
  );
}

/** The lab can be used without the engine, whose download therefore waits until the screen is there. */
async function loadScreen(card: BenchCard): Promise<LoadedStudio> {
  if (!isAidedLevel(card)) {
    const studio = await loadStudio();
    return { Studio: studio.Studio, Screen: studio.LabScreen, card };
  }
  const [studio, { LevelScreen }] = await Promise.all([
    import(/* webpackChunkName: "level" */ "./screens/studio.tsx"),
    import(/* webpackChunkName: "level" */ "./screens/level-screen.tsx"),
  ]);
  return { Studio: studio.Studio, Screen: LevelScreen, card };
}

/** The cluster of a stage or a chapter boots while its code loads. */
async function loadWhileBooting(id: string): Promise<LoadedStudio> {
  bootCluster(id);
  const [studio, card] = await Promise.all([loadStudio(), loadCardAndView(id)]);
  // Only a chapter's cluster has `steps`, which are its blocks of code.
  return { Studio: studio.Studio, Screen: card.steps === undefined ? studio.LabScreen : studio.ChapterScreen, card };
}

async function loadCardAndView(id: string): Promise<BenchCard> {
  const card = await loadBenchCard(id);
  // The engine is split into parts, and a card names those that its lab needs.
  preloadParts(card.parts);
  await loadView(card.view ?? "cluster");
  return card;
}

/** Loads `Studio` and the engine while the pointer is on its way to a button that needs them. */
export function warmStudio(): void {
  // If this fails, opening a lab tries again and reports the error.
  void loadStudio().catch(() => undefined);
  warmWorker();
}

/** The same for one lab, with the parts of the engine that it needs. */
export function warmLab({ parts }: LabCard): void {
  warmStudio();
  preloadParts(parts);
}
