/** The valid objects to mutate: the recorded manifests, the accepted objects of the rule tables, and `full.yaml`. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { KubernetesObject } from "../../../engine/api/object.ts";
import { parseYaml } from "../../../engine/api/yaml/yaml.ts";
import { manifests, refusedObjects } from "../../fuzz/corpus.ts";
import { ruleFiles, rulesIn } from "../rules/rules.ts";

const full = fileURLToPath(new URL("full.yaml", import.meta.url));

export function goodObjects(): readonly KubernetesObject[] {
  return [...fullObjects(), ...fullObjects(), ...manifests(), ...ruledObjects(true)];
}

/** Mostly invalid objects, whose values are worth trying in other objects. */
export function badObjects(): readonly KubernetesObject[] {
  return [...refusedObjects(), ...ruledObjects(false)];
}

function fullObjects(): readonly KubernetesObject[] {
  const parsed = parseYaml(readFileSync(full, "utf8"));
  if (parsed.kind !== "documents") throw new Error(`${full}: ${parsed.error.message}`);
  return parsed.documents.map(({ value }) => value as KubernetesObject);
}

function ruledObjects(isAccepted: boolean): readonly KubernetesObject[] {
  const wanted = ruleFiles
    .flatMap(rulesIn)
    .filter(({ patch, expected }) => isAccepted === (patch === undefined && expected.startsWith("20")));
  return wanted.map(({ object }) => object);
}
