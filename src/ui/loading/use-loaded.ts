import { useEffect, useEffectEvent, useState } from "react";

/**
 * The result of `load`, which is called once unless the result is `known`. A failure goes to the nearest error boundary.
 * `Suspense` would be slower: React keeps a fallback for at least 300 ms, and shows one even for a module that has already loaded.
 */
export function useLoaded<Value extends object>(load: () => Promise<Value>, known?: Value): Value | undefined {
  const [value, setValue] = useState(known);
  const fail = (error: unknown): void =>
    setValue(() => {
      throw error;
    });
  const start = useEffectEvent(() => (value === undefined ? load().then(setValue, fail) : undefined));
  useEffect(() => void start(), []);
  return value;
}
