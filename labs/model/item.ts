import { hashText, seededRandom } from "./fingerprint.ts";
import type { Item } from "./quiz.ts";

/**
 * Hashes what a question asks and which answers are right, in all of its variants. Progress and lock files have this hash,
 * so only a question that has changed in those counts as another one.
 */
export function hashOf(item: Item): string {
  const forms = variantsOf(item).map((form) => [sortedEntries(form.facts ?? {}), answerFormOf(form), keyOf(form)]);
  return hashText(JSON.stringify([item.id, forms]));
}

/** What gives a written answer its meaning. The letters in `answers.yaml` depend on the set of options. */
export function answerFormOf(item: Item): readonly unknown[] {
  if ("options" in item) return [item.kind === "multiple", item.options.map(({ id }) => id).toSorted()];
  if (item.kind === "order") return [item.kind, item.steps.toSorted()];
  if (item.kind === "match") return [item.kind, item.left, item.right.toSorted()];
  return item.kind === "number" ? [item.kind, item.unit] : [item.kind];
}

/** Empty for a question that its run judges. */
function keyOf(item: Item): readonly unknown[] {
  if ("options" in item) return item.options.flatMap(({ id, isRight }) => (isRight ? [id] : [])).toSorted();
  if (item.kind === "order") return item.before.map((pair) => JSON.stringify(pair)).toSorted();
  if (item.kind === "match") return sortedEntries(item.pairs);
  if (item.kind === "number") return [item.right, item.tolerance];
  return item.kind === "text" ? item.accepted.toSorted() : [];
}

function sortedEntries(record: object): readonly unknown[] {
  return Object.entries(record).toSorted(([a], [b]) => (a < b ? -1 : 1));
}

/** Returns the item followed by its variants. All have the same id. */
export function variantsOf(item: Item): readonly Item[] {
  const { id, claims, asks, key, variants = [] } = item;
  return [item, ...variants.map(({ facts, question }): Item => ({ id, claims, asks, key, facts, ...question }))];
}

/** The seed chooses a learner's first variant, and further attempts cycle through the others. */
export function variantFor(item: Item, seed: number, attempt: number): Item {
  const forms = variantsOf(item);
  const first = seededRandom(`${seed}/${item.id}`) % forms.length;
  return forms[(first + attempt) % forms.length] ?? item;
}

/** The same question with its options, steps or pairs in an order that depends only on the seed. Answers name ids, so they are judged alike. */
export function shuffled(item: Item, seed: string): Item {
  const rank = (id: string): number => seededRandom(`${seed}/${item.id}/${id}`);
  const byRank = (a: string, b: string): number => rank(a) - rank(b);
  if ("options" in item) return { ...item, options: item.options.toSorted((a, b) => byRank(a.id, b.id)) };
  if (item.kind === "match") return { ...item, left: item.left.toSorted(byRank), right: item.right.toSorted(byRank) };
  if (item.kind !== "order") return item;
  // The order that is shown counts as the answer until it is changed, so it must not be correct.
  const steps = item.steps.toSorted(byRank);
  const isSolved = item.before.every(([earlier, later]) => steps.indexOf(earlier) < steps.indexOf(later));
  return isSolved && item.before.length > 0 ? shuffled(item, `${seed}+`) : { ...item, steps };
}

/** Whether only a cluster can judge an answer to this item. */
export function isProduced(item: Item): item is Extract<Item, { readonly kind: "command" | "fix" }> {
  return item.kind === "command" || item.kind === "fix";
}

/** The misconceptions that wrong answers to this item can reveal. */
export function beliefsOf(item: Item): readonly string[] {
  if ("options" in item) return item.options.flatMap((option) => option.misconception ?? []);
  if (isProduced(item)) return [];
  return "beliefs" in item ? item.beliefs.map((belief) => belief.misconception) : [item.misconception];
}
