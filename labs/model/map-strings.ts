/** Changes every string in a value, but no key. `isItem` says whether the string is an item of a list. */
export function mapStrings<Value>(root: Value, change: (text: string, isItem: boolean) => string): Value {
  const visit = (value: unknown, isItem: boolean): unknown => {
    if (typeof value === "string") return change(value, isItem);
    if (typeof value !== "object" || value === null) return value;
    if (Array.isArray(value)) return value.map((item) => visit(item, true));
    return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, visit(part, false)]));
  };
  return visit(root, false) as Value;
}
