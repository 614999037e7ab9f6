// Tries commands on a copy of the cluster.
import { exec, type Executed, type World } from "@workbook/engine";
import { patternOf } from "@workbook/labs";

/** The result of the last line. The learner's shell may be inside a container, so they run in a new one. */
export function tryLines({ shell: _shell, ...world }: World, ...lines: readonly [...string[], string]): Executed {
  const [first, ...rest] = lines;
  return rest.reduce((result, line) => exec(result.world, line), exec(world, first));
}

const TEXT_LENGTH_MAX = 80;

/** The first line that a reader of a page or a file would see. */
export function firstLineOf(text: string): string {
  const lines = text.split("\n").map((line) => line.replaceAll(/<[^>]*>/g, "").trim());
  return lines.find(Boolean)?.slice(0, TEXT_LENGTH_MAX) ?? "";
}

export function matches(pattern: string, text: string): boolean {
  return patternOf(pattern).test(text.trim());
}

const remembered = new WeakMap<object, { readonly signature: string; readonly value: unknown }>();

/** For a trial that lets time pass. It is repeated only once `facts`, on which it depends, have changed. */
export function whileSame<Value>(key: object, facts: unknown, compute: () => Value): Value {
  const signature = JSON.stringify(facts);
  const known = remembered.get(key);
  if (known?.signature === signature) return known.value as Value;
  const value = compute();
  remembered.set(key, { signature, value });
  return value;
}
