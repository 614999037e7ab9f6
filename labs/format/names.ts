// The placeholders whose values come from the cluster.
import { objectsIn, type World } from "@workbook/engine";
import { valuesAt } from "../checks/goals.ts";
import { podsOf } from "../checks/pod-lines.ts";
import { substitute, variablesIn } from "../scenario/placeholders.ts";
import type { DataStep } from "../scenario/step.ts";

const NAME = /^(pod|node)Of\/([\w.-]+)(?:\/(\d+))?$/;
const OWNER = /^(?:pod|node|service)\//;

/** A step of `lab.yaml`, with the names that Pods had at `start` and the addresses that objects have in `world`. */
export function resolveStep(
  unresolved: DataStep,
  { start, world }: Readonly<Record<"start" | "world", World>>,
): DataStep {
  const step = withNames(unresolved, start);
  const owners = variablesIn(step).filter((name) => OWNER.test(name));
  return substitute(step, Object.fromEntries(owners.map((owner) => [owner, addressOf(world, owner)])));
}

/**
 * `<<podOf/web>>` is the name of the first Pod with the label `app: web`, `<<podOf/web/1>>` that of the second, and
 * `<<nodeOf/web>>` the first one's node. If there is no such Pod, the result is `<podOf/web>`, which names nothing.
 */
export function withNames<Template>(template: Template, world: World): Template {
  const names = variablesIn(template).flatMap((name) => {
    const [, kind, app, index = "0"] = NAME.exec(name) ?? [];
    if (app === undefined) return [];
    const [value] = valuesAt(podsOf(world, app)[Number(index)], kind === "pod" ? "metadata.name" : "spec.nodeName");
    return [[name, value ?? `<${name}>`] as const];
  });
  return substitute(template, Object.fromEntries(names));
}

function addressOf(world: World, owner: string): string {
  const [address] = addressesIn(world).find(([, name]) => name === owner) ?? [];
  if (address === undefined) throw new RangeError(`<${owner}> has no address`);
  return address;
}

/** Nodes come last, so that they own the addresses that they share with Pods in the host network. */
const ADDRESS_FIELDS = [
  ["pod", "status.podIP"],
  ["service", "spec.clusterIP"],
  ["service", "status.loadBalancer.ingress.*.ip"],
  ["node", "status.addresses.0.address"],
] as const;

/** An owner is `pod/NAME`, or `pod/NAMESPACE/NAME` outside the namespace `default`. */
export function addressesIn(world: World): readonly (readonly [address: string, owner: string])[] {
  return ADDRESS_FIELDS.flatMap(([kind, path]) =>
    objectsIn(world, { plural: `${kind}s` }).flatMap((object) => {
      const { name, namespace = "default" } = object.metadata;
      const owner = namespace === "default" ? `${kind}/${name}` : `${kind}/${namespace}/${name}`;
      return valuesAt(object, path).map((address) => [String(address), owner] as const);
    }),
  );
}
