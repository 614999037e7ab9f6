import { FitAddon } from "@xterm/addon-fit";
import type { Terminal } from "@xterm/xterm";
import { onLateCodeFont } from "../code-font.ts";

/** Resizes a terminal with its container. Returns a function that stops this. */
export function keepFitted(xterm: Terminal, container: HTMLElement): () => void {
  const addon = new FitAddon();
  xterm.loadAddon(addon);
  // While it is hidden it has no size, and keeps the rows that it had.
  const fit = (): void => (container.clientWidth === 0 || container.clientHeight === 0 ? undefined : addon.fit());
  fit();
  const observer = new ResizeObserver(fit);
  observer.observe(container);
  const stopWaiting = onLateCodeFont(() => {
    // xterm measures its characters again only when a font option changes.
    xterm.options.fontFamily = `${xterm.options.fontFamily}, monospace`;
    fit();
  });
  return () => {
    stopWaiting();
    observer.disconnect();
  };
}
