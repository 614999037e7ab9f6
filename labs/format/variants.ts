// Generated changes to a solution that must not cost points.
import type { Lab, Submission } from "../model/lab.ts";
import type { Variant } from "./mistake.ts";

/** Harmless commands that learners type while they work. */
const DETOURS: Readonly<Record<string, string>> = {
  "looks-around": "kubectl get all -A",
  "mistypes-a-command": "kubectl gte pods",
  "waits-a-minute": "sleep 60",
  "adds-a-configmap": "kubectl create configmap scratch --from-literal=a=b",
  "adds-a-namespace": "kubectl create namespace scratch",
  "adds-a-pod": "kubectl run scratch --image=busybox:1.37 -- sleep 3600",
  "undoes-a-change": "kubectl cordon worker-1; kubectl uncordon worker-1",
  "describes-the-nodes": "kubectl describe nodes",
  "deletes-what-is-not-there": "kubectl delete pod missing",
};

/** The groups that `standard` in `cases.yaml` can name. */
export function standardVariants(lab: Lab): Readonly<Record<string, readonly Variant[]>> {
  const { solution } = lab;
  const path = manifestPathOf(lab);
  const groups = Object.entries(combinableChanges(lab)).map(([name, changes]) => {
    const variants = changes.map(({ id, says, make }) => ({ id, says, submission: make(solution) }));
    return [name, variants] as const;
  });
  return {
    ...Object.fromEntries(groups),
    "apply-commands": path === undefined ? [] : equivalentApplyCommands(solution, path),
    answers: equivalentAnswers(solution),
  };
}

export function defaultVariants({ takesCommands, handIn }: Lab): readonly string[] {
  if (takesCommands === true) return ["detours"];
  return handIn.length > 0 ? ["manifest", "two-detours"] : ["answers"];
}

/** For each group whose changes can all be made in one answer: its variants, and that answer. */
export function combinedVariants(lab: Lab): readonly { readonly parts: readonly Variant[]; readonly whole: Variant }[] {
  const groups = standardVariants(lab);
  return Object.entries(combinableChanges(lab)).map(([id, changes]) => {
    const submission = changes.reduceRight((answer, { make }) => make(answer), lab.solution);
    return { parts: groups[id] ?? [], whole: { id, says: changes.map(({ says }) => says).join(", "), submission } };
  });
}

interface Change extends Omit<Variant, "submission"> {
  readonly make: (answer: Submission) => Submission;
}

/** A stage's first file may be a kustomization or a chart's. */
function manifestPathOf({ solution: { files }, stage }: Lab): string | undefined {
  const isManifest = (text = ""): boolean => /^kind: (?:Deployment|Service)$/m.test(text) && !text.includes("{{");
  const paths = Object.keys(files);
  return (stage && paths.find((path) => isManifest(files[path]))) ?? paths[0];
}

function combinableChanges(lab: Lab): Readonly<Record<string, readonly Change[]>> {
  const { solution, handIn } = lab;
  const path = manifestPathOf(lab);
  const detours = Object.entries(DETOURS).map(([id, line]): Change => ({
    id,
    says: id.replaceAll("-", " "),
    // Typed commands replace the lab's apply commands, so the first detour has to add those.
    make: (answer) => ({ ...answer, commands: [line, ...(answer === solution ? handIn : []), ...answer.commands] }),
  }));
  return {
    manifest: path === undefined ? [] : equivalentManifestChanges(path),
    detours,
    "two-detours": detours.slice(0, 2),
  };
}

/** Ways to write a manifest that alter nothing that any lab asks for. */
function equivalentManifestChanges(path: string): readonly Change[] {
  const fileChange = (id: string, says: string, edit: (text: string) => string): Change => ({
    id,
    says,
    make: (answer) => ({ ...answer, files: { ...answer.files, [path]: edit(answer.files[path] ?? "") } }),
  });
  const extraConfigMap = (name: string, extraMetadata: string): string =>
    `---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name}${extraMetadata} }\ndata: { a: b }\n`;
  return [
    fileChange("comment", "a comment", (text) => `# My answer\n${text}`),
    fileChange("document-marks", "marks around the document", (text) => `---\n${text}...\n`),
    fileChange("other-object", "a ConfigMap in the same file", (text) => `${text}${extraConfigMap("notes", "")}`),
    fileChange(
      "other-namespace",
      "an object in another namespace",
      (text) => `${text}${extraConfigMap("notes", ", namespace: kube-public")}`,
    ),
    fileChange("quoted", "the API version in quotes", (text) =>
      text.replace(/^apiVersion: (\S+)$/m, 'apiVersion: "$1"'),
    ),
    fileChange("annotation", "an annotation", (text) =>
      text.replace(/^metadata:\n {2}name: \S+$(?!(?:\n .*)*\n {2}annotations:)/m, "$&\n  annotations: { note: mine }"),
    ),
  ];
}

/** Other commands that submit the same manifest. */
function equivalentApplyCommands(solution: Submission, path: string): readonly Variant[] {
  const commandVariant = (id: string, says: string, commands: readonly string[]): Variant => ({
    id,
    says,
    submission: { ...solution, commands },
  });
  return [
    commandVariant("applied-twice", "the same command twice", [`kubectl apply -f ${path}`, `kubectl apply -f ${path}`]),
    commandVariant("created", "create in place of apply", [`kubectl create -f ${path}`]),
    commandVariant("server-side", "a server-side apply", [`kubectl apply --server-side -f ${path}`]),
  ];
}

/** Ways to write the same answers. */
function equivalentAnswers(solution: Submission): readonly Variant[] {
  const entries = Object.entries(solution.answers);
  const spellingVariant = (id: string, says: string, write: (answer: unknown) => unknown): Variant => ({
    id,
    says,
    submission: { ...solution, answers: Object.fromEntries(entries.map(([name, answer]) => [name, write(answer)])) },
  });
  const orderVariant = (id: string, says: string, order: readonly (readonly [string, unknown])[]): Variant => ({
    id,
    says,
    submission: { ...solution, answers: Object.fromEntries(order) },
  });
  const onText = (write: (text: string) => string) => (answer: unknown) =>
    typeof answer === "string" ? write(answer) : answer;
  const onNumber = (write: (text: number) => string) => (answer: unknown) =>
    typeof answer === "number" ? write(answer) : answer;
  return [
    spellingVariant(
      "spaces",
      "spaces around the words",
      onText((text) => ` ${text} `),
    ),
    spellingVariant(
      "capitals",
      "capital letters",
      onText((text) => text.toUpperCase()),
    ),
    spellingVariant(
      "capital-first",
      "a capital at the front",
      onText((text) => text.charAt(0).toUpperCase() + text.slice(1)),
    ),
    spellingVariant("number-as-text", "numbers as text", onNumber(String)),
    spellingVariant(
      "spaced-number",
      "spaces around numbers",
      onNumber((value) => ` ${value} `),
    ),
    orderVariant("reversed", "the answers in reverse order", entries.toReversed()),
    orderVariant("last-first", "the last answer first", [...entries.slice(-1), ...entries.slice(0, -1)]),
    orderVariant("first-last", "the first answer last", [...entries.slice(1), ...entries.slice(0, 1)]),
  ];
}
