// A client, with the value that it knows as a shelf, the result of its latest call, and its buttons.
import type { ReactNode } from "react";
import { raftText } from "../../../text/raft.ts";
import type { Box, Point } from "../../../views/geometry.ts";
import type { Clicks } from "../../kit/controls/clickable.tsx";
import { WANTED_STYLE } from "../../kit/shapes/goal.tsx";
import { placeAt } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { KeyButton } from "./key-button.tsx";
import { glazeOf, Shopper, Teapot } from "./key-figures.tsx";
import { goalAt } from "./key-layout.ts";
import { NIGHT, shortValue } from "./key-member.tsx";
import type { KeyScene, RaftShop } from "./key-model.ts";

interface Props {
  readonly shop: RaftShop;
  readonly scene: KeyScene;
  readonly box: Box;
}

const FULL = { width: 136, shelf: 96, customer: 76 };
const WINDOW = { x: -58, y: 14, width: 116, height: 78 };
const WOOD = "#a9743f";
const SHELF = { columns: 3, places: 6 };
const ROW = 29;
const STEP_ROW = 17;
/** A call that has timed out may still have taken effect. */
const STEP_MARKS = { waiting: "", confirmed: " ✓", refused: " ✕", failed: " ?" };
const STEP_INKS = { waiting: INK.act, confirmed: INK.plain, refused: INK.bad, failed: INK.bad };
const TEXT_HEIGHT = 54;
/** Below the shelf or the customer, for the label of a goal. */
const GOAL_ROW = 20;
const OUTLINE = { margin: 2, aboveName: 20, aboveSpeech: 11, aboveButtons: 17 };
/** The mishaps that a goal can ask for. */
const HARMS: ReadonlySet<RaftShop["status"]> = new Set(["staleRead", "lostUpdate"]);
const INKS: Partial<Record<RaftShop["status"], string>> = {
  committed: INK.good,
  conflict: INK.wait,
  lostUpdate: INK.bad,
  staleRead: INK.bad,
  miscounted: INK.bad,
  timedOut: INK.bad,
};

/** The shapes shrink with the box, but the texts and the buttons keep their size. */
function measure({ shop, box, scene }: Props): Point & Record<"scale" | "speech" | "buttons", number> {
  const sellerRows = box.height < 2 * FULL.shelf ? 2 : 3;
  const shelfRow = goalAt(scene, "shelf") === undefined ? 0 : GOAL_ROW;
  const goalRows = shelfRow + (goalAt(scene, "customer") === undefined ? 0 : GOAL_ROW);
  const buttonRows = ROW * (shop.member === undefined ? 1 : sellerRows);
  const fixed = TEXT_HEIGHT + goalRows + (shop.stepRows === undefined ? buttonRows : shop.stepRows * STEP_ROW);
  const shapes = FULL.shelf + FULL.customer;
  const scale = Math.max(0, Math.min(box.width / FULL.width, (box.height - fixed) / shapes));
  return {
    x: box.x + box.width / 2,
    y: (box.height - fixed - scale * shapes) / 2 + 22,
    scale,
    speech: scale * FULL.shelf + shelfRow + 16,
    buttons: scale * shapes + goalRows + 46,
  };
}

/** The boxes that a goal's outline can surround. */
export function partsOf(stall: Props): Readonly<Record<"shelf" | "customer", Box>> {
  const { y, speech, buttons } = measure(stall);
  const between = (top: number, bottom: number): Box => ({
    x: stall.box.x + OUTLINE.margin,
    y: y + top,
    width: stall.box.width - 2 * OUTLINE.margin,
    height: bottom - top,
  });
  const border = speech - OUTLINE.aboveSpeech;
  return {
    shelf: between(-OUTLINE.aboveName, border - 2 * OUTLINE.margin),
    customer: between(border, buttons - OUTLINE.aboveButtons),
  };
}

export function windowOf(stall: Props): Point {
  const { x, y, scale } = measure(stall);
  return { x, y: y + (scale * FULL.shelf) / 2 };
}

export function speechOf({ status, call }: RaftShop): string {
  return status === "staleRead" || status === "currentRead"
    ? raftText[status]({ value: shortValue(call?.value) })
    : raftText[status]();
}

/** A single shop's shelf is what etcd holds, and a seller's only what that client knows. */
function titleOf({ name, member, revision, steps }: RaftShop, { show }: KeyScene): string {
  if (show.includes("revisions") && revision !== undefined) return `${name}: ${raftText.revision({ revision })}`;
  return member !== undefined && steps !== undefined ? raftText.viewOf({ name }) : name;
}

export function Stall({ shop, scene, box, isWon }: Props & { readonly isWon: boolean }): ReactNode {
  const { scale, speech, buttons, ...at } = measure({ shop, box, scene });
  const { status, steps = [] } = shop;
  // In a figure, a single shop has no stock only while the key does not exist.
  const isUnknown = shop.stock === undefined && (shop.member !== undefined || shop.steps === undefined);
  const line = { x: 0, room: box.width, font: box.width < FULL.width ? undefined : "bold" } as const;
  return (
    <g transform={placeAt(at)} style={isWon && HARMS.has(status) ? WANTED_STYLE : undefined}>
      <Text {...line} y={-10} ink={INK.plain} text={titleOf(shop, scene)} />
      <g transform={`scale(${scale})`}>
        <Showcase stock={shop.stock} acceptsWrites={scene.acceptsWrites} />
      </g>
      {(!scene.acceptsWrites || isUnknown) && scale > 0.5 && (
        <Text
          x={0}
          y={scale * 56}
          room={scale * FULL.width - 12}
          font="bold"
          ink={scene.acceptsWrites ? INK.plain : NIGHT.ink}
          text={scene.acceptsWrites ? "?" : [raftText.writesPaused(), raftText.noWrites()]}
        />
      )}
      <Text {...line} y={speech} ink={INKS[status] ?? INK.plain} text={speechOf(shop)} />
      <g transform={`translate(0 ${speech + 12 + 22 * scale}) scale(${scale})`}>
        <Shopper shop={shop} isWon={isWon && status !== "timedOut"} />
      </g>
      {steps.map(({ number, verb, value = "", outcome }, index) => {
        const call = raftText[verb === "get" ? "stepRead" : "stepWrite"]({ value }).trim();
        const mark = verb === "get" && outcome === "confirmed" ? "" : STEP_MARKS[outcome];
        return (
          <Label key={number} x={-36} y={buttons - 6 + index * STEP_ROW} anchor="start" ink={STEP_INKS[outcome]}>
            {`${number}. ${call}${mark}`}
          </Label>
        );
      })}
    </g>
  );
}

function Showcase({ stock, acceptsWrites }: Pick<RaftShop, "stock"> & Pick<KeyScene, "acceptsWrites">): ReactNode {
  return (
    <>
      <rect {...WINDOW} fill="var(--wait-soft)" stroke={WOOD} strokeWidth={3} />
      <path d={stock === undefined ? "M-63 92H63" : "M-58 58H58M-63 92H63"} stroke={WOOD} strokeWidth={4} />
      {Array.from({ length: Math.min(SHELF.places, Number(stock)) }, (_, index) => (
        <g
          key={index}
          transform={`translate(${36 * (index % SHELF.columns) - 36} ${index < SHELF.columns ? 80 : 46}) scale(1.1)`}
        >
          <Teapot ink={glazeOf(index)} />
        </g>
      ))}
      <rect {...WINDOW} className="raft-shutter" fill="#454a58" style={{ scale: acceptsWrites ? "1 0" : "1 1" }} />
    </>
  );
}

/** A seller can only sell from a stock that it has read. */
export function StallButtons({ shop, box, scene, clicks }: Props & { readonly clicks: Clicks }): ReactNode {
  const { x, y, buttons } = measure({ shop, box, scene });
  const { member, revision, stock, status } = shop;
  const isSeller = member !== undefined;
  const known = isSeller ? { name: member, revision, nextValue: Number(stock) - 1 } : { name: "etcdctl" };
  const canSell = !isSeller || (revision !== undefined && Number(stock) > 0);
  return (
    <g transform={placeAt({ x, y: y + buttons })} role="group" aria-label={shop.name}>
      {isSeller && <KeyButton y={0} target={{ kind: "Read", name: member }} clicks={clicks} text={raftText.read()} />}
      {canSell && (
        <KeyButton
          y={isSeller ? ROW : 0}
          target={{ kind: "Client", ...known }}
          clicks={clicks}
          text={raftText.write()}
        />
      )}
      {canSell && status === "conflict" && (
        <KeyButton y={2 * ROW} target={{ kind: "Force", ...known }} clicks={clicks} text={raftText.force()} />
      )}
    </g>
  );
}
