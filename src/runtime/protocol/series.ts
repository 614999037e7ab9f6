/** A value over time. Each entry holds until the next one. */
export type Series<Value> = readonly (readonly [at: number, value: Value])[];

export function valueAt<Value>(series: Series<Value>, time: number): Value | undefined {
  return series.findLast(([at]) => at <= time)?.[1];
}

/** When the series first has a matching value, or `Infinity`. */
export function firstAt<Value>(series: Series<Value>, matches: (value: Value) => boolean): number {
  return series.find(([, value]) => matches(value))?.[0] ?? Infinity;
}
