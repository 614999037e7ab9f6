import * as fc from "fast-check";

type Damage = (field: string) => string;

const SIGNS = [
  ..."\"'`[]{}|>&*!%@#:,\\\t\n：“–\u00a0\u3000\ufffd\u0007",
  ": ",
  " #",
  "- ",
  "\n\n# note\n",
  "\n---\n",
  "\n```\n",
];

/** Half of the edits are near the question's id, where they change the file's structure. */
const edit = fc
  .tuple(fc.oneof(fc.nat(30), fc.nat(2000)), fc.nat(3), fc.constantFrom("", ...SIGNS))
  .map(([offset, removed, sign]): Damage => (field) => {
    const at = offset % (field.length + 1);
    return field.slice(0, at) + sign + field.slice(at + removed);
  });

const rearrangement = fc.constantFrom<Damage>(
  (field) => field.replace("|\n ", "|"),
  (field) => field.replace("|\n  ", ""),
  (field) => field.replace(" |", ""),
  (field) => field.replace(":", ""),
  (field) => field.replace(/.*\n/, ""),
  (field) => field.replaceAll(/^ {2}/gm, ""),
  (field) => field.replaceAll(/^ {2}/gm, "\t"),
  (field) => field.replaceAll(/^/gm, "  "),
  (field) => field.replace(/\n +(.*)$/, "\n$1"),
);

/** What a learner may do by mistake to one field of `answers.yaml`, including its id. */
export const damageToAnswer: fc.Arbitrary<Damage> = fc
  .array(fc.oneof(edit, rearrangement), { minLength: 1, maxLength: 3 })
  .map((damages) => (field) => damages.reduce((text, damage) => damage(text), field));
