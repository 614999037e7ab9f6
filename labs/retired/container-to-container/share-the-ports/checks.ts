import { type Condition, goal, prints, valuesAt } from "../../../checks/goals.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { phrase } from "../../../model/phrase.ts";

const SHOP = { group: "apps", plural: "deployments", namespace: "default", name: "shop" };

/** A request from another Pod to a port of the shop's Pod. */
function serves(reason: string, port: number, text: RegExp): Condition {
  const ip = "$(kubectl get pod -l app=shop -o jsonpath='{.items[0].status.podIP}')";
  return prints(reason, [`kubectl exec client -- wget -qO- -T 2 ${ip}:${port}`], text);
}

/** The fields of the starter, those that the API server or a grade in a real cluster fills in, and `ports`. */
const POD_FIELDS =
  /^(?:containers|dnsPolicy|restartPolicy|schedulerName|schedulingGates|securityContext|terminationGracePeriodSeconds)$/;
const CONTAINER_FIELDS = /^(?:name|image|imagePullPolicy|args|command|env|ports|resources|terminationMessage\w+)$/;

const onlyPortsChanged: Condition = {
  reason: "ports/more",
  place: SHOP,
  inObject: (shop) => {
    const at = (path: string): readonly unknown[] => valuesAt(shop, `spec.template.spec${path}`);
    const unexpectedKeys = (path: string, known: RegExp): readonly string[] =>
      at(path).flatMap((fields) => Object.keys(fields ?? {}).filter((key) => !known.test(key)));
    const [added] = [
      ...unexpectedKeys("", POD_FIELDS),
      ...unexpectedKeys(".containers.*", CONTAINER_FIELDS),
      ...["securityContext", "containers.*.resources"].filter((path) => at(`.${path}.*`).length > 0),
      ...at(".containers.*.name").slice(3),
      ...at(".containers.*.env.*.name").filter((name) => name !== "URL"),
    ];
    if (added !== undefined) return phrase("added", { field: String(added) });
    // Arguments other than the listen flag and its address must be as in the starter.
    const otherArgs = at(".containers.*").flatMap((container) =>
      valuesAt(container, "args.*")
        .filter((arg) => !/^--?listen|^[\w.]*:\d+$/.test(String(arg)))
        .map((arg) => `${String(valuesAt(container, "name")[0])} ${String(arg)}`),
    );
    return otherArgs.toSorted().join() === "app -text=welcome,metrics -text=orders 7"
      ? undefined
      : phrase("other-arguments");
  },
};

export const code: LabCode = {
  checks: {
    ports: goal(
      serves("ports", 8080, /^welcome$/),
      serves("ports", 9100, /^orders 7$/),
      rolledOut("ports/ready", "shop"),
      onlyPortsChanged,
    ),
  },
};

/** Every replica of the Deployment runs its current template and is available. */
function rolledOut(reason: string, deployment: string): Condition {
  return prints(reason, [`kubectl rollout status deployment/${deployment} --watch=false`], /successfully rolled out/);
}
