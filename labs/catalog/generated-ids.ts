// The page's first script needs only this file to recognize a generated lab.

/** The first parts of the ids of generated labs. */
export const FAMILIES = ["incident", "exam"] as const;

export type Family = (typeof FAMILIES)[number];

export function familyOf(id: string): Family | undefined {
  return FAMILIES.find((family) => id.startsWith(`${family}/`));
}

/** An incident's clock starts days before its ticket: see `kinds/incidents/past.ts`. */
const SKIPPED_MILLIS_MAX: Readonly<Partial<Record<Family, number>>> = { incident: 2 ** 31 };

/** How much time the set-up of this lab can skip, if any. That time costs the replay of a stored history nothing. */
export function skippedMillisMaxOf(id: string): number | undefined {
  const family = familyOf(id);
  return family && SKIPPED_MILLIS_MAX[family];
}
