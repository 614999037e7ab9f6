const INT32_MAX = 2_147_483_647;
/** 2^63, the first number that no int64 holds. */
const INT64_END = 9_223_372_036_854_775_808;

/** Whether the value is an integer in the range of Go's int32 or int64. */
export function isInteger(value: unknown, format: string | undefined): boolean {
  if (typeof value !== "number" || !Number.isInteger(value)) return false;
  if (format === "int32") return value <= INT32_MAX && value >= -INT32_MAX - 1;
  return value < INT64_END && value >= -INT64_END;
}
