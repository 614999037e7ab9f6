/** A manifest as plain data. */
export type Manifest = Readonly<Record<string, unknown>>;

/**
 * Rewrites a manifest so that the unmodified engine behaves as if a misconception were true. Only misconceptions that a
 * manifest can express have one.
 */
export type AsIf = (object: Manifest) => Manifest;

type Container = Readonly<Record<string, unknown>>;

/** Applies `change` to every container of a Pod or a Pod template. */
export function everyContainer(change: (container: Container) => Container): AsIf {
  return everyPod((spec) => {
    const containers = spec["containers"];
    return Array.isArray(containers) ? { ...spec, containers: (containers as readonly Container[]).map(change) } : spec;
  });
}

/** Applies `change` to the spec of a Pod or a Pod template. */
export function everyPod(change: (spec: Manifest) => Manifest): AsIf {
  return (object) => {
    const spec = recordIn(object, "spec");
    if (spec === undefined) return object;
    if (object["kind"] === "Pod") return { ...object, spec: change(spec) };
    const template = recordIn(spec, "template");
    const podSpec = template === undefined ? undefined : recordIn(template, "spec");
    if (template === undefined || podSpec === undefined) return object;
    return { ...object, spec: { ...spec, template: { ...template, spec: change(podSpec) } } };
  };
}

/** Applies `change` to a container's probes with these names. Returning undefined removes the probe. */
export function mapProbes(names: readonly string[], change: (probe: Manifest) => Manifest | undefined) {
  return (container: Container): Container => {
    const entries = Object.entries(container).flatMap(([name, value]): (readonly [string, unknown])[] => {
      if (!names.includes(name) || typeof value !== "object" || value === null) return [[name, value]];
      const changed = change(value as Manifest);
      return changed === undefined ? [] : [[name, changed]];
    });
    return Object.fromEntries(entries);
  };
}

function recordIn(object: Manifest, name: string): Manifest | undefined {
  const value = object[name];
  return typeof value === "object" && value !== null && !Array.isArray(value) ? (value as Manifest) : undefined;
}
