import { useState } from "react";

/** State that lasts only while `condition` stays the same. It does not come back if the condition does. */
export function useStateWhile<Value>(
  condition: boolean | number,
  initial?: () => Value,
): readonly [Value | undefined, (value?: Value) => void] {
  const [held, hold] = useState(() => ({ condition, value: initial?.() }));
  const set = (value?: Value): void => hold({ condition, value });
  // React renders again at once.
  if (held.condition !== condition) set();
  return [held.value, set];
}
