// What the workbench takes over from the first frame, which is still on the page when the workbench is first rendered.

export interface Handover {
  /** The file that is open. */
  readonly path: string | undefined;
  /** Whether its editor has the focus. */
  readonly isEditing: boolean;
}

export function handoverOf(id: string): Handover {
  const frame = document.querySelector(`[data-first-frame="${id}"]`);
  const area = frame?.querySelector(".wb-text");
  return {
    path: area?.getAttribute("aria-label") ?? undefined,
    isEditing: document.activeElement === area,
  };
}

export function earlyEditor(path: string): Element | undefined {
  const area = document.querySelector("[data-first-frame] .wb-text");
  return area?.getAttribute("aria-label") === path ? (area.parentElement ?? undefined) : undefined;
}
