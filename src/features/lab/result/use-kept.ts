import { useState } from "react";

/** The latest picture that there was. One that `isSame` as the kept one does not replace it. */
export function useKept<Picture extends object>(
  latest: Picture | null | undefined,
  first?: () => Picture | undefined,
  isSame: (one: unknown, other: unknown) => boolean = Object.is,
): Picture | undefined {
  const [kept, keep] = useState<Picture | undefined>(first);
  if (!latest || latest === kept || isSame(latest, kept)) return kept;
  keep(latest);
  return latest;
}
