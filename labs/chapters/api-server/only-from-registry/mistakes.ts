import type { Mistake } from "../../../verify/mistake.ts";
import { triesOf, wrong } from "../../../verify/variants.ts";
import { solution } from "./solution.ts";
import { POLICY } from "./start.ts";

const { answered, edited } = triesOf(solution, "policy.yaml");

/** Wrong answers that people give, each with the check that must refuse it and the words that they must read. */
export const mistakes: readonly Mistake[] = [
  wrong(
    edited("no-slash", "tests the prefix without its slash", (text) =>
      text.replace("'registry.local/'", "'registry.local'"),
    ),
    "foreign/unseen",
  ),
  wrong(
    edited("not-docker", "rejects only the registry of the examples", (text) =>
      text.replace("i.startsWith('registry.local/')", "!i.startsWith('docker.io/')"),
    ),
    "foreign/unseen",
  ),
  wrong(
    answered("everywhere", "without a binding it holds everywhere", { unbound: "all-namespaces" }),
    "unbound/all-namespaces",
  ),
  wrong(answered("warns", "without a binding it warns", { unbound: "warns" }), "unbound/warns"),
  wrong(
    edited("no-binding", "no binding", (text) => text.slice(0, text.indexOf("---"))),
    "foreign/unbound",
    "foreign",
  ),
  wrong(
    edited("as-given", "the template, with a binding", (text) => `${POLICY}${text.slice(text.indexOf("---"))}`),
    "sneaky",
  ),
  wrong(
    edited("no-init", "forgets the init containers", (text) =>
      text.replace(/ \+ \(has\(object\.spec\.initContainers\).*(?=")/, ""),
    ),
    "sneaky",
  ),
  wrong(
    edited("create-only", "looks at new Pods only", (text) => text.replace("[CREATE, UPDATE]", "[CREATE]")),
    "changed",
  ),
  wrong(
    edited("old-forbidden", "forbids any change of an old Pod", (text) =>
      text.replace(" || i in variables.before", ""),
    ),
    "old",
  ),
  wrong(
    edited("everywhere-bound", "binds it in every namespace", (text) =>
      text.replace(
        "  matchResources:\n    namespaceSelector:\n      matchLabels: { kubernetes.io/metadata.name: prod }\n",
        "",
      ),
    ),
    "test",
  ),
  wrong(
    edited("only-audit", "audits in place of denying", (text) => text.replace("[Deny]", "[Audit]")),
    "foreign/no-deny",
    "foreign",
  ),
  wrong(
    edited("only-warn", "warns in place of denying", (text) => text.replace("[Deny]", "[Warn]")),
    "foreign/no-deny",
    "sneaky",
  ),
  wrong(
    edited("anywhere", "looks for the registry anywhere in the name", (text) =>
      text.replace("i.startsWith('registry.local/')", "i.contains('registry.local')"),
    ),
    "foreign/anywhere",
    "foreign",
  ),
  wrong(
    edited("whole-registry", "compares the whole image", (text) =>
      text.replace("i.startsWith('registry.local/')", "i == 'registry.local'"),
    ),
    "good",
  ),
  {
    id: "all-but-dev",
    says: "restricts every namespace except dev",
    submission: {
      ...solution,
      files: {
        ...solution.files,
        "policy.yaml":
          solution.files["policy.yaml"]?.replace(
            "matchLabels: { kubernetes.io/metadata.name: prod }",
            "matchExpressions: [{ key: kubernetes.io/metadata.name, operator: NotIn, values: [dev] }]",
          ) ?? "",
      },
    },
    refusedBy: "test",
    reason: "too-strict",
  },
];
