import type { Rule } from "./model.ts";

/** A prefix matches only whole segments, so `/api` takes `/api/users` but not `/apiary`. */
export function matchesPath({ path, isExact }: Pick<Rule, "path" | "isExact">, requested: string): boolean {
  return isExact ? requested === path : `${requested}/`.startsWith(path.replace(/\/?$/, "/"));
}
