// The drawings of what an administrator prepares and renews.
import { PATTERN } from "../../schema/schema-condition.ts";
import { mapping, name, text } from "../../schema/schema-parts.ts";
import { patternErrors, type PictureFormat } from "../format.ts";
import { few } from "./fields.ts";

interface Test {
  readonly label: string;
  readonly command: string;
  readonly matches: string;
}

const TEST_FIELDS = {
  label: text("Its name in the picture, which is not translated."),
  command: text("A command."),
  matches: text(`What the output must match. ${PATTERN}`),
};

export interface MachineOptions {
  readonly node: string;
  readonly parts: readonly Test[];
}

export const machineFormat: PictureFormat<MachineOptions> = {
  description: "What a machine needs to be a node, now and after a reboot.",
  required: ["node", "parts"],
  fields: {
    node: name("The machine."),
    parts: few(
      "From the bottom up. The commands run on the machine.",
      mapping("One part.", Object.keys(TEST_FIELDS), TEST_FIELDS),
      6,
    ),
  },
  validate: ({ parts }) => parts.flatMap(({ matches }, index) => patternErrors(["parts", index, "matches"], matches)),
};

export interface VersionsOptions {
  readonly file: string;
  readonly tests?: readonly (Test & { readonly kind: string; readonly why?: string })[];
}

const objectTest = mapping("Something that an object must do.", ["kind", ...Object.keys(TEST_FIELDS)], {
  ...TEST_FIELDS,
  kind: text("The kind of the object beside which it is drawn."),
  why: text("A command that prints the field at fault, for a failed check."),
});

export const versionsFormat: PictureFormat<VersionsOptions> = {
  description: "The objects of a manifest, and whether the API server serves their versions.",
  required: ["file"],
  fields: {
    file: text("The manifest, of which the first four objects are drawn."),
    tests: few("The tests.", objectTest, 6),
  },
  validate: ({ tests = [] }) =>
    tests.flatMap(({ matches }, index) => patternErrors(["tests", index, "matches"], matches)),
};

export interface ExpiryOptions {
  readonly node: string;
}

export const expiryFormat: PictureFormat<ExpiryOptions> = {
  description: "How long the control plane's certificates last, on disk and in the programs that hold them.",
  required: ["node"],
  fields: { node: name("The control plane node.") },
};
