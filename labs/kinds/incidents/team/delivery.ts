// Turns an incident into one whose application Flux delivers. The past still runs its kubectl commands, and after each
// change the resulting manifests are committed. Flux is suspended until just before the ticket, and then takes the
// objects over. So no cause or routine needs commands of its own for Git.
import { omitUndefined } from "../../../format/omit-undefined.ts";
import { exportLine } from "../set-up-line.ts";
import { seededRandom } from "../../../model/fingerprint.ts";
import { HOME } from "../../../scenario/environment.ts";
import type { DataFiles } from "../../../templating/data-files.ts";
import { pick } from "../../../templating/variables.ts";
import type { Application, Delivery } from "../application.ts";
import type { Cause, Change, History } from "../change.ts";
import { isDiscreet } from "../generation.ts";
import type { IncidentPlan } from "../plan.ts";
import { type DeliverySpec, hasTeam, readDelivery, readTeamText } from "./catalog.ts";

type Entry = DeliverySpec["causes"][number];

const MANUAL_PERCENT = 50;
const CLONE = `${HOME}deploy`;

/**
 * After a failed apply, the real `flux reconcile` waits out its timeout of five minutes, because the Kustomization is
 * still retrying. An incident's clock runs in real time, so its shell sets a shorter default, as the ticket says.
 */
const FLUX_FUNCTION = `flux() {
  if [ "$1" = reconcile ]; then command flux --timeout=20s "$@"; else command flux "$@"; fi
}`;

/** The entries of the incident's causes, or undefined if its application is not delivered. */
export function deliveredCauses(files: DataFiles, plan: IncidentPlan): readonly Entry[] | undefined {
  if (!hasTeam(plan.generation) || seededRandom(`${plan.seed}/kustomization`) % 100 < MANUAL_PERCENT) return undefined;
  const entries = plan.causes.flatMap(({ number }) =>
    readDelivery(files).causes.filter(({ cause }) => cause === number),
  );
  return entries.length === plan.causes.length ? entries : undefined;
}

interface Story extends History {
  readonly application: Application;
  readonly causes: readonly Cause[];
}

export function withDelivery(files: DataFiles, plan: IncidentPlan, story: Story): Story {
  const entries = deliveredCauses(files, plan);
  if (entries === undefined) return story;
  const { application, causes, changes } = story;
  const [name = ""] = application.namespaces;
  const namespaces = application.namespaces.filter((namespace) => namespace !== application.variables["recipientNs"]);
  const delivery = { name, namespaces, repository: name };
  const { routines, otherSubjects, sharedSubjects } = readDelivery(files);
  const rank = (subject: string): number => seededRandom(`${plan.seed}/subject/${subject}`);
  const dealt = isDiscreet(plan.generation) ? sharedSubjects.toSorted((a, b) => rank(a) - rank(b)) : [];
  const ownSubjectOf = ({ role, cause, routine = "" }: Change): string | undefined =>
    role === "cause"
      ? entries.find((entry) => entry.cause === cause)?.subject
      : pick(routines[routine] ?? [], `${plan.seed}/subject/${routine}`);
  const subjectOf = (change: Change): string =>
    dealt[changes.indexOf(change)] ??
    ownSubjectOf(change) ??
    pick(otherSubjects, `${plan.seed}/subject/${change.index}`) ??
    "";
  const withSubject = (change: Change): Change =>
    ownSubjectOf(change) === undefined ? change : { ...change, subject: subjectOf(change) };
  const committed = changes.map(withSubject);
  const subjectOfCause = ({ number }: Cause): Pick<Entry, "subject"> =>
    omitUndefined({ subject: committed.find(({ role, cause }) => role === "cause" && cause === number)?.subject });
  // Until then, a CronJob is suspended only so that time can be skipped.
  const resumedAt = story.setUp.findIndex((line) => line.includes('"suspend":false'));
  const commitOf = (change: Change): Commit => ({
    author: change.by,
    subject: subjectOf(change),
    keepsSuspension: change.index > resumedAt,
  });
  // What each pause begins with. A line of its own would shift the changes, and a set-up has at most 50.
  const additions = new Map([
    [application.setUp.length, installation(delivery)],
    ...changes
      .filter(({ commands }) => commands.length > 0)
      .map((change) => [change.index + change.commands.length, commit(delivery, commitOf(change))] as const),
    [story.setUp.length - 2, `${FLUX_FUNCTION}\n${takeover(delivery)}`],
  ]);
  const { cluster } = application;
  return {
    changes: committed,
    setUp: story.setUp.map((line, index) => [additions.get(index) ?? [], asKubectl(line)].flat().join(" &&\n")),
    application: { ...application, delivery, cluster: { ...cluster, addOns: [...(cluster.addOns ?? []), "flux"] } },
    causes: causes.map((cause, index) =>
      withLastingRestarts(asCommit(files, cause, { ...entries[index], ...subjectOfCause(cause), name })),
    ),
  };
}

/**
 * Flux takes over the fields of managers whose names begin with `kubectl`, and a revert can remove only fields that it
 * owns. It would also remove the time of a restart, and so start another rollout.
 */
function asKubectl(line: string): string {
  return line.replaceAll(/(?<!rollout restart) --field-manager=/g, "$&kubectl-");
}

interface Commit {
  readonly subject: string;
  readonly author?: string | undefined;
  readonly keepsSuspension?: boolean;
  /** A command that runs in the clone first. */
  readonly prepare?: string;
}

function commit(
  { repository, namespaces }: Delivery,
  { subject, author = "platform-ops", keepsSuspension = false, prepare = "true" }: Commit,
): string {
  const identity = ["AUTHOR", "COMMITTER"].map(
    (role) => `GIT_${role}_NAME=${author} GIT_${role}_EMAIL=${author}@example.com`,
  );
  const save = `git add -A && ${identity.join(" ")} git commit -qm '${subject}' && git push -qu origin main`;
  const steps = `cd ${CLONE} && ${prepare} && if [ -n "$(git status --porcelain)" ]; then ${save}; fi`;
  return `${exportLine({ repository, namespaces, directory: CLONE, keepsSuspension })} && (${steps})`;
}

function installation(delivery: Delivery): string {
  const { name, repository } = delivery;
  const url = `https://git.workbook.example/${repository}.git`;
  const metadata = { name, namespace: "flux-system" };
  const items = [
    {
      apiVersion: "source.toolkit.fluxcd.io/v1",
      kind: "GitRepository",
      metadata,
      spec: { url, interval: "1m", ref: { branch: "main" } },
    },
    {
      apiVersion: "kustomize.toolkit.fluxcd.io/v1",
      kind: "Kustomization",
      metadata,
      spec: { interval: "2m", path: "./", prune: true, suspend: true, sourceRef: { kind: "GitRepository", name } },
    },
  ];
  return [
    commit(delivery, {
      subject: "Import the manifests",
      prepare: `git init -q -b main && git remote add origin ${url}`,
    }),
    "git config --global user.name on-call && git config --global user.email on-call@example.com",
    `echo '${JSON.stringify({ apiVersion: "v1", kind: "List", items })}' | kubectl create --field-manager=flux -f -`,
  ].join(" && ");
}

/** The source comes first, because Flux would otherwise begin with an earlier commit. */
export function takeover({ name }: Delivery): string {
  return `flux reconcile source git ${name} --timeout=60s && flux resume kustomization ${name} --timeout=60s`;
}

/** Source: "Why are kubectl edits rolled back by Flux?" in Flux's FAQ. */
function withLastingRestarts(cause: Cause): Cause {
  const solution = cause.solution.map((line) =>
    line.replace(/rollout restart \S+/, "$& --field-manager=flux-client-side-apply"),
  );
  return { ...cause, solution };
}

/** The repair is then a revert. The cause's other repairs use kubectl, so Flux would undo them. */
function asCommit(files: DataFiles, cause: Cause, entry: Partial<Entry> & Pick<Delivery, "name">): Cause {
  const {
    subject,
    name,
    undone = [],
    afterwards = cause.solution.filter((line) => /rollout restart|delete pod|resend/.test(line)),
  } = entry;
  if (subject === undefined) {
    const lasting = Object.entries(cause.right ?? {}).filter(([repair]) => !undone.includes(repair));
    return { ...cause, right: Object.fromEntries(lasting) };
  }
  const { note, explanation } = readTeamText(files).history;
  const { text } = cause;
  const show = `cd ~/deploy && git log -p --format='%h %an, %ar: %s' --grep='${subject}'`;
  return {
    ...cause,
    right: {},
    curedBy: [],
    manualSolution: cause.solution,
    solution: [
      // A setting that is changed in a running server keeps its data through the restart that the revert causes.
      ...cause.solution.filter((line) => line.includes(" config set ")),
      "cd ~/deploy",
      `git revert --no-edit $(git log --format=%h --grep='^${subject}')`,
      "git push",
      `flux reconcile kustomization ${name} --with-source`,
      ...afterwards,
    ],
    diagnosis: [...cause.diagnosis, { run: show, shows: "^[-+](?![-+]{2} )" }],
    text: {
      ...text,
      diagnosis: [...text.diagnosis, note],
      explanation: `${text.explanation.trim()}\n\n${explanation}`,
    },
  };
}
