// More exact types for JavaScript's own functions. Every project includes this file through tsconfig.base.json.

interface String {
  /** Splitting at a separator that is not empty gives at least one part, even for an empty string. */
  split<Separator extends string>(separator: Separator & ("" extends Separator ? never : unknown)): SplitParts;
}

type SplitParts = { 0: string; at(index: -1): string } & string[];
