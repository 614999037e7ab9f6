// The page's first script needs only this file to recognize a generated lab.

/** The first parts of the ids of generated labs. */
export const FAMILIES = ["incident", "exam"] as const;

export type Family = (typeof FAMILIES)[number];

export function familyOf(id: string): Family | undefined {
  return FAMILIES.find((family) => id.startsWith(`${family}/`));
}
