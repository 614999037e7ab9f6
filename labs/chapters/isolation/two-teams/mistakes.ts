import type { Mistake } from "../../../verify/mistake.ts";
import { triesOf, wrong } from "../../../verify/variants.ts";
import { BASELINE, DEFAULTS, NAMES, QUOTA, RIGHTS, solution, WALL } from "./solution.ts";

const { edited } = triesOf(solution, "team.yaml");

/** The reference with one passage in other words, or without it. */
function changed(id: string, says: string, passage: string, next = ""): ReturnType<typeof edited> {
  return edited(id, says, (text) => text.replace(passage, next));
}

/** Wrong answers that people give, each with the check that must refuse it and the words that they must read. */
export const mistakes: readonly Mistake[] = [
  wrong(
    edited("names-anywhere", "allows port 53 of every address", (text) =>
      text.replace(/- to: \[\{ namespaceSelector.*\]\n {6}ports/, "- ports"),
    ),
    "apart/any",
    "apart",
  ),
  wrong(
    changed("cluster-admin", "binds the lead to cluster-admin in the namespace", "name: edit", "name: cluster-admin"),
    "rights/limits",
  ),
  wrong(changed("no-rights", "forgets the lead", RIGHTS), "rights"),
  wrong(changed("only-looks", "the lead may only look", "name: edit", "name: view"), "rights"),
  wrong(
    changed(
      "everywhere",
      "the lead may work everywhere",
      RIGHTS,
      RIGHTS.replace(
        "kind: RoleBinding\nmetadata: { name: lead, namespace: team-red }",
        "kind: ClusterRoleBinding\nmetadata: { name: team-red }",
      ),
    ),
    "rights/others",
    "rights",
  ),
  wrong(changed("no-quota", "no quota", QUOTA), "quota"),
  wrong(changed("no-defaults", "a quota without default requests", DEFAULTS), "quota/plain"),
  wrong(changed("tight", "a quota of 2 CPUs", 'requests.cpu: "4"', 'requests.cpu: "2"'), "quota/tight"),
  wrong(changed("privileged", "no label on the namespace", BASELINE), "privileged"),
  wrong(changed("warns-only", "only warns", "enforce: baseline", "warn: baseline"), "privileged"),
  wrong(changed("no-policy", "no policy", WALL), "apart"),
  wrong(changed("open-way-out", "closes the way in only", "[Ingress, Egress]", "[Ingress]"), "apart/outside", "apart"),
  wrong(changed("open-way-in", "closes the way out only", "[Ingress, Egress]", "[Egress]"), "apart/visitor", "apart"),
  wrong(changed("no-names", "no way to DNS", NAMES), "alive/names", "alive"),
  wrong(changed("closed", "closes everything", WALL, WALL.replace(/ {2}ingress:[^]*/, "")), "alive"),
];
