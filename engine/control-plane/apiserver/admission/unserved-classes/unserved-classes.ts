// Not a Kubernetes plugin: it warns about an Ingress or a Gateway that was written for another cluster's controller.
// It is silent in labs, where a wrong class may be the fault to find.
import type { KubernetesObject } from "../../../../api/object.ts";
import { values } from "../../../../foundations/kernel/sorted-map.ts";
import { collectionAt } from "../../state.ts";
import type { AdmissionPlugin } from "../plugin.ts";

/** By storage prefix: the field that names the class, the prefix of the classes, and their field for the controller. */
const KINDS: Readonly<Record<string, readonly [string, string, string]>> = {
  ingress: ["ingressClassName", "ingressclasses", "controller"],
  "gateway.networking.k8s.io/gateways": [
    "gatewayClassName",
    "gateway.networking.k8s.io/gatewayclasses",
    "controllerName",
  ],
};

export const unservedClasses: AdmissionPlugin = {
  name: "UnservedClasses",
  validate: ({ state }, { object, old, call, operation }) => {
    const kind = KINDS[call.served.prefix];
    if (kind === undefined || state.settings.simulatedImages === undefined || operation === "DELETE") return undefined;
    const [field, prefix, controller] = kind;
    const name = fieldOf(object, field);
    const served = values(collectionAt(state, prefix).objects)
      .filter((one) => fieldOf(one, controller).startsWith("workbook.example/"))
      .map(({ metadata }) => metadata.name);
    if (served.length === 0 || served.includes(name) || (old !== undefined && fieldOf(old, field) === name))
      return undefined;
    const subject = name === "" ? "an object without a class" : `the class "${name}"`;
    call.warnings.push(
      `no controller in this simulation serves ${subject}; set spec.${field} to ${served.join(" or ")}`,
    );
    return undefined;
  },
};

function fieldOf({ spec }: KubernetesObject, field: string): string {
  return (spec as Readonly<Record<string, string>> | undefined)?.[field] ?? "";
}
