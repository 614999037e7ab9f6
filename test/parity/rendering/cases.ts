// What the recorder and the test share: the files that a run starts with, and its commands. None of them needs a cluster.
// packed.txt is a chart that GNU tar compressed, with a long name, a binary file and a subchart from `helm package`.
import { readFileSync } from "node:fs";
import { filesOfBundle } from "../../../engine/clients/helm/charts/bundle.ts";

export function read(name: string): string {
  return readFileSync(new URL(name, import.meta.url), "utf8");
}

const expressions = read("expressions.txt").trimEnd().split("\n");

export const files = new Map([
  ...filesOfBundle(read("files.txt")),
  ...expressions.map((text, index) => [`expressions/${index + 1}`, `# ${text}\n`] as const),
]);

export const commands = [
  ...expressions.map((_, index) => `cp expressions/${index + 1} one/templates/x.yaml; helm template r one`),
  ...read("commands.txt").trimEnd().split("\n"),
];
