// Reads the clients of etcd for a level's picture. Each is drawn as a shop, whose stock is the value of one key.
// A sale is a write that lowers it by one. A level has a single shop, or two "sellers" that compete for the stock.
import type { KeyCall, KeyView } from "@workbook/engine";
import { findErased, listUpdates } from "@workbook/labs";
import type { RaftOptions, RaftShop } from "./key-model.ts";

type ShopOptions = RaftOptions & { readonly key: string };

const SELLERS_MAX = 2;
/** A shop's status chooses its caption. With this one, the caption only says "client". */
const NOTHING_TO_REPORT = "client";
/** The status for each outcome of a call, other than `confirmed`. */
const UNCONFIRMED_STATUSES = { waiting: "waits", failed: "timedOut", refused: "conflict" } as const;

/** A call is a read or a write of the key. `cluster.calls` has the learner's, and those of the level's set-up. */
export function readShops(
  cluster: KeyView,
  learnerCalls: readonly KeyCall[],
  options: ShopOptions,
): readonly RaftShop[] {
  if (options.sellers === undefined) return [readSingleShop(cluster, learnerCalls, options)];
  return readSellers(cluster, learnerCalls, options.sellers.slice(0, SELLERS_MAX));
}

/** The key's value on the member with the highest revision. */
export function latestValue({ members }: KeyView): string | undefined {
  return members.toSorted((a, b) => (b.revision ?? 0) - (a.revision ?? 0))[0]?.value;
}

function readSingleShop(
  cluster: KeyView,
  learnerCalls: readonly KeyCall[],
  { key, goals = [] }: ShopOptions,
): RaftShop {
  // A call stops being current once a member is stopped or started, after which its result would mislead.
  const call = learnerCalls.findLast(({ isCurrent }) => isCurrent);
  const status = statusAfter(call);
  // The task asks for a sale, but the learner has written another value.
  const isMiscounted = goals.includes("sale") && status === "committed" && call?.isSale === false;
  // If the task is to read the value, the picture must not give it away.
  const isStockHidden = goals.includes("read") && !learnerCalls.some(({ outcome }) => outcome === "confirmed");
  return {
    name: key,
    member: undefined,
    stock: isStockHidden ? undefined : latestValue(cluster),
    revision: undefined,
    call,
    status: isMiscounted ? "miscounted" : status,
  };
}

/** The learner acts for both sellers. Each seller is therefore identified by the etcd member that its calls go to. */
function readSellers(
  cluster: KeyView,
  learnerCalls: readonly KeyCall[],
  names: readonly string[],
): readonly RaftShop[] {
  const confirmed = cluster.calls.filter(({ outcome }) => outcome === "confirmed");
  // A seller knows what the learner has read or written for it, and what the set-up has read for it.
  const informingCalls = confirmed.filter((call) => learnerCalls.includes(call) || call.verb === "get");
  const sellers = names.map((name, index) => {
    const member = cluster.members[index]?.name;
    const isOwn = (call: KeyCall): boolean => call.member === member;
    const known = informingCalls.findLast(isOwn);
    return { name, member, stock: known?.value, revision: known?.revision, call: learnerCalls.findLast(isOwn) };
  });
  const withLostUpdate = membersWithLostUpdate(sellers, confirmed);
  return sellers.map((seller) => ({
    ...seller,
    status: withLostUpdate.includes(seller.member) ? "lostUpdate" : sellerStatusAfter(seller.call),
  }));
}

/**
 * Returns the member of each seller whose sale was overwritten. For example, both sellers read 5, and both write 4.
 * The second write then erases the first seller's sale.
 */
function membersWithLostUpdate(
  sellers: readonly Pick<RaftShop, "member" | "call">[],
  confirmed: readonly KeyCall[],
): readonly RaftShop["member"][] {
  const updates = listUpdates(confirmed);
  return sellers.flatMap((writer) => {
    const erasedSale = writer.call && findErased(writer.call, updates);
    if (erasedSale === undefined) return [];
    const victim = sellers.find(({ member }) => member === erasedSale.member);
    // A sale through a third member belongs to neither seller, so the loss is shown at the writer.
    return [(victim ?? writer).member];
  });
}

/** What a seller has read is drawn as its stock, so a read gets a caption only if it has failed. */
function sellerStatusAfter(call: KeyCall | undefined): RaftShop["status"] {
  return call?.verb === "get" && call.outcome !== "failed" ? NOTHING_TO_REPORT : statusAfter(call);
}

function statusAfter(call: KeyCall | undefined): RaftShop["status"] {
  if (call === undefined) return NOTHING_TO_REPORT;
  if (call.outcome !== "confirmed") return UNCONFIRMED_STATUSES[call.outcome];
  if (call.verb !== "get") return "committed";
  return call.isStale ? "staleRead" : "currentRead";
}
