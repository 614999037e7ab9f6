// Versions and constraints as github.com/Masterminds/semver v3 reads them, which is more lenient than npm.
export interface Version {
  /** Major, minor and patch. */
  readonly numbers: readonly number[];
  readonly prerelease: string;
  readonly metadata: string;
}

const SUFFIXES = String.raw`(?:-([\dA-Za-z.-]+))?(?:\+([\dA-Za-z.-]+))?`;
const VERSION = new RegExp(String.raw`^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?${SUFFIXES}$`);
/** One constraint: an optional operator, then a version that may be partial or have wildcards. */
const TERM = new RegExp(
  String.raw`(!=|[<>]=?|=[<>]?|~>?|\^)?\s*v?((?:\d+|[xX*])(?:\.(?:\d+|[xX*])){0,2})${SUFFIXES}`,
  "g",
);

export function versionOf(text: string): Version | undefined {
  const [whole, major, minor = "0", patch = "0", prerelease = "", metadata = ""] = VERSION.exec(text) ?? [];
  return whole === undefined ? undefined : { numbers: [major, minor, patch].map(Number), prerelease, metadata };
}

export function compareVersions(one: Version, other: Version): number {
  const byNumbers = one.numbers
    .map((number, index) => number - (other.numbers[index] ?? 0))
    .find((difference) => difference !== 0);
  if (byNumbers !== undefined || one.prerelease === other.prerelease) return byNumbers ?? 0;
  if (one.prerelease === "" || other.prerelease === "") return one.prerelease === "" ? 1 : -1;
  return prereleaseSortKey(one.prerelease) < prereleaseSortKey(other.prerelease) ? -1 : 1;
}

/** Numeric identifiers sort by value and before the others. */
function prereleaseSortKey(prerelease: string): string {
  return prerelease
    .split(".")
    .map((part) => (/^\d+$/.test(part) ? `0${part.padStart(20, "0")}` : `1${part}`))
    .join(" ");
}

/** Whether a version meets a constraint such as `>=1.2, <2 || ^3`; undefined if the constraint cannot be read. */
export function satisfies(version: Version, constraint: string): boolean | undefined {
  const groups = constraint.replaceAll(/(\S+)\s+-\s+(\S+)/g, ">=$1 <=$2").split("||");
  if (groups.some((group) => !/\S/.test(group) || /[^\s,]/.test(group.replaceAll(TERM, "")))) return undefined;
  return groups.some((group) => {
    const terms = [...group.matchAll(TERM)];
    // A prerelease matches only constraints that name one.
    if (version.prerelease !== "" && terms.every((term) => term[3] === undefined)) return false;
    return terms.every(([, operator = "=", digits = "", prerelease = ""]) =>
      meetsTerm(version, operator, digits, prerelease),
    );
  });
}

function meetsTerm(version: Version, operator: string, digits: string, prerelease: string): boolean {
  const bound = (/^[\d.]*/.exec(digits)?.[0] ?? "").split(".").filter(Boolean).map(Number);
  const order = compareVersions(version, { numbers: bound, prerelease, metadata: "" });
  const sharesPrefix = (count: number): boolean =>
    bound.slice(0, count).every((number, index) => number === version.numbers[index]);
  const isEqual = bound.length < 3 ? order >= 0 && sharesPrefix(3) : order === 0;
  const firstNonZero = bound.findIndex((number) => number !== 0);
  const outcomes: Readonly<Record<string, boolean>> = {
    "=": isEqual,
    "!=": !isEqual,
    ">": order > 0 && !isEqual,
    "<": order < 0,
    ">=": order >= 0,
    "<=": order < 0 || isEqual,
    "~": order >= 0 && sharesPrefix(2),
    "^": order >= 0 && sharesPrefix(firstNonZero < 0 ? 3 : firstNonZero + 1),
  };
  return outcomes[operator.replace(/^=([<>])/, "$1=").replace("~>", "~")] ?? false;
}

/** An empty constraint accepts every version. */
export function isAccepted(text: string, constraint: string): boolean {
  const version = versionOf(text);
  return constraint === "" || (version !== undefined && satisfies(version, constraint) === true);
}
