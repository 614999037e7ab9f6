import forwards from "@generated/workbook/default/forwards.json";

type Place = Pick<Location, "pathname" | "search" | "hash">;

interface Missing {
  readonly chapter: string;
  readonly anchor: string;
  readonly isLab: boolean;
  /** The only page to which it may lead. */
  readonly onlyTo: string | undefined;
}

/** Where a link leads whose anchor the page lacks. Undefined if the reader stays. */
export function destinationOf(
  { chapter, anchor, isLab, onlyTo }: Missing,
  base: string,
  here: Place,
): Place | undefined {
  const targets = forwards as Readonly<Record<string, string>>;
  const [path, moved] = (targets[`${chapter}#${anchor}`] ?? targets[`#${anchor}`])?.split("#") ?? [];
  if (path === undefined || path !== (onlyTo ?? path)) return undefined;
  const pathname = base + path.slice(1);
  // A lab on this page has no anchor while it is loading.
  if (pathname === here.pathname && moved === anchor) return undefined;
  // A shared link keeps its recording in the hash.
  return { pathname, search: here.search, hash: isLab && here.hash !== "" ? here.hash : `#${moved}` };
}
