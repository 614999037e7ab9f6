import { useLocation } from "@docusaurus/router";
import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from "react";
import { playgroundOf } from "../../../runtime/protocol/playground.ts";
import { storedQueue } from "../../../runtime/storage/command-queue.ts";
import { labText } from "../../../text/lab.ts";
import { LazyStudio, warmStudio } from "../../lab/launcher.tsx";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { prefetchChapter } from "../chapter/prefetch-chapter.ts";
import { useOpenLab } from "../../../ui/use-open-lab.ts";
import { whenIdle } from "../../../ui/loading/when-idle.ts";
import { CloseDock, DockFrame } from "../../../workbench/dock/dock-frame.tsx";
import { attachDock, changeDock, showDock, useDock } from "../../../workbench/dock/dock-state.ts";
import { EarlyPrompt } from "../../../workbench/terminal/early-prompt.tsx";

/** A chapter's own cluster, and the button that opens it. Until the engine has loaded, a prompt queues what is typed. */
export function ChapterDock({ chapter }: { readonly chapter: string }): ReactNode {
  const id = playgroundOf(chapter);
  const open = useOpenLab(id);
  const { isOpen, isAwake, isCovered } = useDock((state) => state);
  const [isReady, setReady] = useState(false);
  const isLive = useIsHydrated();
  const opener = useRef<HTMLButtonElement>(null);
  useLayoutEffect(attachDock, []);
  // A failure is reported when a lab is started.
  useEffect(() => whenIdle(() => void prefetchChapter(id).catch(() => undefined)), [id]);
  const isShown = isOpen && !isCovered;
  const isNeeded = isShown || open.isShown;
  useEffect(() => (isNeeded ? changeDock({ isAwake: true }) : undefined), [isNeeded]);
  const show = (): void => {
    showDock(true);
    // The button is hidden while the dock is open, and a touch screen's keyboard would cover the cluster.
    const target = matchMedia("(pointer: fine)").matches ? ":is([data-prompt], .xterm-helper-textarea)" : "button";
    requestAnimationFrame(() => document.querySelector<HTMLElement>(`.dock ${target}`)?.focus({ preventScroll: true }));
  };
  const hide = (): void => {
    showDock(false);
    const block = document.querySelector<HTMLElement>(".commands[data-current] .commands-run");
    const { top = -1 } = block?.getBoundingClientRect() ?? {};
    (top > 0 && top < innerHeight ? block : opener.current)?.focus({ preventScroll: true });
  };
  const place = open.isShown ? open : { ...open, hide, isShown, isDocked: true };
  return (
    <>
      <button
        ref={opener}
        type="button"
        className="dock-open button-quiet"
        data-used={isAwake ? "" : undefined}
        data-pagefind-ignore=""
        disabled={!isLive}
        onPointerEnter={isAwake ? undefined : warmStudio}
        onClick={show}
      >
        {labText.openDock()}
      </button>
      {isReady || !isOpen ? null : (
        <DockFrame>
          <header className="dock-bar">
            <p>{labText.chapterCluster()}</p>
            <CloseDock onClick={hide} />
          </header>
          <div className="dock-first">
            <EarlyPrompt id={id} queue={open.link === undefined ? storedQueue(id) : undefined} />
          </div>
        </DockFrame>
      )}
      {isAwake ? (
        <div className="dock-failure">
          <LoadBoundary isRequested>
            <LazyStudio id={id} open={place} onReady={setReady} />
          </LoadBoundary>
        </div>
      ) : null}
      {isOpen ? <ChaptersButton /> : null}
    </>
  );
}

/** Beside the dock there is no room for the list of chapters, so it becomes a drawer. */
function ChaptersButton(): ReactNode {
  const [openAt, setOpenAt] = useState<unknown>();
  const location = useLocation();
  const isOpen = openAt === location;
  useEffect(() => {
    if (!isOpen) return undefined;
    const listeners = new AbortController();
    const close = ({ target }: Event): void =>
      (target as Element).closest(".theme-doc-sidebar-container, .dock-chapters") ? undefined : setOpenAt(undefined);
    document.documentElement.toggleAttribute("data-chapters", true);
    document.querySelector<HTMLElement>(".theme-doc-sidebar-menu [aria-current]")?.focus();
    document.addEventListener("pointerdown", close, listeners);
    document.addEventListener("focusin", close, listeners);
    document.addEventListener("keydown", ({ key }) => (key === "Escape" ? setOpenAt(undefined) : undefined), listeners);
    return () => {
      listeners.abort();
      document.documentElement.removeAttribute("data-chapters");
    };
  }, [isOpen]);
  return (
    <button
      type="button"
      className="dock-chapters"
      aria-expanded={isOpen}
      onClick={() => setOpenAt(isOpen ? undefined : location)}
    >
      <span aria-hidden="true">☰</span> {labText.chapters()}
    </button>
  );
}
