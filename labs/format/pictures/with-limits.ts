import type { LabCode } from "../../model/lab-code.ts";
import type { LabPicture } from "../../model/lab-picture.ts";

/** Gives a picture the limits of the lab's checks, so that `lab.yaml` need not repeat them. It keeps those that it has. */
export function withLimits(picture: LabPicture, { limits = {} }: LabCode): LabPicture {
  const merged = Object.entries(limits).map(([name, limit]) => {
    const own = picture[name];
    return [
      name,
      typeof limit === "object" && typeof own === "object" ? { ...limit, ...own } : (own ?? limit),
    ] as const;
  });
  return { ...picture, ...Object.fromEntries(merged) };
}
