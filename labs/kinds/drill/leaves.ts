import { isFields } from "./manifest.ts";

/** Each scalar of a value as `/path/to/it=value`. An item of a list is known by its name if it has one, and otherwise by its index. */
export function leavesOf(value: unknown, path: string = ""): readonly string[] {
  if (isFields(value)) return Object.entries(value).flatMap(([name, member]) => leavesOf(member, `${path}/${name}`));
  if (!Array.isArray(value)) return [`${path}=${JSON.stringify(value)}`];
  return value.flatMap((item, index) => {
    const name = isFields(item) ? (item["name"] ?? item["topologyKey"]) : undefined;
    return leavesOf(item, `${path}/${typeof name === "string" ? name : index}`);
  });
}
