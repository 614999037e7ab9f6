// The parts that applications are made of. Each is an entry of parts.yaml, or a file in `parts`.
import type { KubernetesObject } from "@workbook/engine";
import { ANY, byName, list, mapping, text, texts } from "../../format/schema/schema-parts.ts";
import type { ClusterSettings } from "../../format/spec.ts";
import { type DataFiles, readData } from "../../templating/data-files.ts";
import { VARIABLES_SCHEMA, type VariableSpecs } from "../../templating/variables.ts";

export type Flow = readonly [from: string, to: string];

interface PartSpec {
  readonly borrowsFrom?: string;
  readonly borrows?: readonly string[];
  readonly variables?: VariableSpecs;
  readonly cluster?: ClusterSettings;
  readonly flows: readonly Flow[];
  readonly responses?: readonly string[];
  readonly manifests: readonly KubernetesObject[];
}

const PART_SCHEMA = mapping("A part.", ["flows", "manifests"], {
  borrowsFrom: text("The part that it borrows from. Defaults to base."),
  borrows: texts("Objects of that part, each as `KIND NAME`. It then also has that part's variables and cluster."),
  variables: VARIABLES_SCHEMA,
  cluster: byName("Settings of the cluster.", ANY),
  flows: list("The connections that it needs.", texts("From and to, as names of workloads. * is any source.")),
  responses: texts("What it contributes to a complete response."),
  manifests: list("Its objects.", byName("An object.", ANY)),
});

export function readPart(files: DataFiles, name: string): PartSpec {
  const byRole = readData<Readonly<Record<string, PartSpec>>>(files, "parts.yaml", byName("Parts.", PART_SCHEMA));
  const part = byRole[name] ?? readData<PartSpec>(files, `parts/${name}.yaml`, PART_SCHEMA);
  const { borrows, borrowsFrom = "base" } = part;
  if (borrows === undefined) return part;
  const base = readPart(files, borrowsFrom);
  const borrowed = base.manifests.filter(({ kind, metadata }) => borrows.includes(`${kind} ${metadata.name}`));
  return {
    ...part,
    variables: { ...base.variables, ...part.variables },
    cluster: { ...base.cluster, ...part.cluster },
    manifests: [...borrowed, ...part.manifests],
  };
}
