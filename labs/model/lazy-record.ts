/** A record whose values are computed when they are first read, so that work on one lab does not pay for the whole book. */
export function lazyRecord<Value>(
  entries: readonly (readonly [key: string, compute: () => Value])[],
): Readonly<Record<string, Value>> {
  const record = {};
  for (const [key, compute] of entries) {
    let value: Value | undefined;
    Object.defineProperty(record, key, {
      enumerable: true,
      configurable: true,
      get: () => (value ??= compute()),
      // Programs get such records from `words`, and may replace a text.
      set: (replacement: Value) => {
        value = replacement;
      },
    });
  }
  return record;
}
