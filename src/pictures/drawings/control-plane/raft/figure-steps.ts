// Lists each client's reads and writes below it, so that a figure's last frame still tells their order.
import { type KeyCall, viewFacts, type World } from "@workbook/engine";
import type { RecordedRun } from "../../contract.ts";
import type { RaftShop } from "./key-model.ts";

/** Returns a function that adds to the shops of a world the steps that they have taken by then. */
export function followSteps(
  { start, execution }: RecordedRun,
  key: string,
): (shops: readonly RaftShop[], world: World) => readonly RaftShop[] {
  const callsIn = (world: World): readonly KeyCall[] =>
    viewFacts.etcdKey(world, key).calls.filter(({ at }) => at > start.simulation.now);
  const all = callsIn(execution.world);
  return (shops, world) => {
    const calls = callsIn(world);
    const stepRows = Math.max(...shops.map((shop) => all.filter((call) => isOwn(call, shop)).length));
    return shops.map((shop) => {
      const own = calls.filter((call) => isOwn(call, shop));
      const steps = own.map((call) => {
        const { verb, value, outcome } = call;
        return { number: calls.indexOf(call) + 1, verb, value, outcome };
      });
      return {
        ...shop,
        steps,
        stepRows,
        status: own.some((call) => isErased(call, calls)) ? "lostUpdate" : shop.status,
      };
    });
  };
}

/** A single shop makes all calls, and a seller those to its member. */
function isOwn(call: KeyCall, { member }: RaftShop): boolean {
  return member === undefined || member === call.member;
}

/** Whether another client, which had read the key before this write, has written without reading it again. */
function isErased(write: KeyCall, calls: readonly KeyCall[]): boolean {
  const others = calls.filter(({ member, outcome }) => member !== write.member && outcome === "confirmed");
  const before = others.findLast(({ at }) => at < write.at);
  const after = others.find(({ at }) => at > write.at);
  return write.verb !== "get" && before?.verb === "get" && after !== undefined && after.verb !== "get";
}
