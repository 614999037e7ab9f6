// Plays a level through its picture, with the page's own drawing, bindings and loop.
import type { Lab } from "@workbook/labs";
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { prerender } from "react-dom/static";
import { bindPicture } from "../../src/features/lab/model/editing/bindings.ts";
import { linesToRun } from "../../src/features/lab/model/loop/remote-shell.ts";
import { drawingOf } from "../../src/features/lab/reply/choose-run.ts";
import { choosePresentation } from "../../src/features/lab/reply/presentation.ts";
import type { Target } from "../../src/pictures/drawings/contract.ts";
import { loadComponent } from "../../src/pictures/drawings/load.ts";
import { drawsRun } from "../../src/runtime/protocol/card.ts";
import type { LabDrawing } from "../../src/runtime/protocol/lab-picture.ts";
import { openLiveLab } from "./live-lab.ts";

const SIZE = { width: 720, height: 440 };
/** A level's cluster runs while the player looks for the next control. */
const PAUSE_MILLIS = 2000;

export type Move = { readonly click: Target } | { readonly handle: string; readonly value: number };

/** What the player sees after some moves. */
export interface Sight {
  /** Whether the page has shown the win at any moment so far. */
  readonly hasWon: boolean;
  readonly buttons: readonly Target[];
  /** By handle, the moves to its two ends. */
  readonly ends: Readonly<Record<string, readonly Move[]>>;
}

export async function openLevel(lab: Lab) {
  const live = openLiveLab(lab);
  const { card, loop, session, sync } = live;
  const path = lab.files.find(({ isEditable }) => isEditable)?.path ?? "";
  let hasWon = false;
  let drawing: LabDrawing | undefined;
  loop.subscribe(() => (hasWon ||= loop.state().isWon));

  const type = (commands: string) => linesToRun(session, commands).split("\n").forEach(live.type);
  const bind = () =>
    bindPicture(card, drawing!.snapshot.values, {
      text: sync.files()[path] ?? "",
      type,
      // The player presses Enter without completing the line.
      offer: type,
      write: (text) => {
        sync.write(path, text);
        if (!card.takesCommands) loop.gradeFiles();
      },
      report: (problem) => {
        throw new Error(`${lab.id}: ${problem}`);
      },
    });

  async function settle() {
    await live.finish();
    if (card.takesCommands) session.pass(PAUSE_MILLIS);
    await live.finish();
    const state = loop.state();
    const picture = drawsRun(card) ? undefined : await session.picture([]);
    const cluster = picture?.kind === "data" ? (JSON.parse(picture.json) as LabDrawing | null) : undefined;
    drawing =
      drawingOf(choosePresentation({ card, state, position: state.position, live: cluster }).run, cluster) ?? drawing;
    if (drawing === undefined) throw new Error(`${lab.id} has no picture.`);
  }

  async function look(): Promise<Sight> {
    const { options, snapshot } = drawing!;
    const handles = bind();
    const asked = new Map<string, Target>();
    const clickOf = (target: Target) => {
      asked.set(`${target.kind} ${target.name}`, target);
      return handles.clickOf?.(target);
    };
    const props = { options, snapshot, data: snapshot.pictures[0], share: 1, size: SIZE, speed: 0 };
    const element = createElement(await loadComponent(options.view), { ...props, ...handles, clickOf });
    // This waits for the parts that a drawing loads on demand.
    const markup = await new Response((await prerender(element)).prelude).text();
    // A drawing may ask about a part, and then not draw it.
    const isDrawn = (role: string, label: string | undefined) =>
      label !== undefined &&
      markup
        .match(new RegExp(`<[^<]* role="${role}"[^>]*`, "g"))
        ?.join()
        .includes(renderToStaticMarkup(label.trim())) === true;
    const sliders = Object.entries(handles.controls ?? {}).filter(([, { label }]) => isDrawn("slider", label));
    return {
      hasWon,
      buttons: [...asked.values()].filter((target) => isDrawn("button", handles.clickOf?.(target))),
      ends: Object.fromEntries(
        sliders.map(([handle, { min, max }]) => [handle, [min!, max!].map((value) => ({ handle, value }))]),
      ),
    };
  }

  async function make(move: Move) {
    if ("click" in move) bind().onClick(move.click);
    else bind().onSet?.(move.handle, move.value);
    await settle();
  }

  await settle();
  return { look, make, close: live.close };
}
