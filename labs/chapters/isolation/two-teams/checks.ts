import { namespaceOwnerSubjects, permissionsWithin } from "../../../checks/permissions.ts";
import type { Permissions } from "../../../model/permissions.ts";
import { objectAt, type World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { firstUnmet } from "../../../checks/goals.ts";
import { closed, peer } from "../../../checks/network/policies.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import { forPeers, unrestricted } from "../../../checks/network/policy-peers.ts";
import type { Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Facts } from "../../../model/phrase.ts";

/** An external address that neither team may reach. */
const OUTSIDE = "203.0.113.7";

const TEAMS = [
  { team: "team-red", other: "team-blue" },
  { team: "team-blue", other: "team-red" },
] as const;
type TeamPair = (typeof TEAMS)[number];

const SEPARATE = TEAMS.flatMap(({ team, other }) => [
  forPeers("apart/any", closed, ({ pods }) => [pods(team), [...pods(other), OUTSIDE]]),
  forPeers("apart/any", closed, ({ pods }) => [[peer("default", {})], pods(team)]),
]);

const CONNECTED = TEAMS.map(({ team }) => forPeers("alive/any", unrestricted, ({ pods }) => [pods(team), pods(team)]));

export const code: LabCode = {
  checks: {
    rights: atTheEnd(({ world }) => forBothTeams(world, checkPermissions) ?? checkNoExtraPermissions(world)),
    quota: atTheEnd(({ world }) => forBothTeams(world, checkQuota)),
    privileged: atTheEnd(({ world }) => forBothTeams(world, checkPodSecurity)),
    apart: atTheEnd(({ world }) => forBothTeams(world, checkIsolation) ?? firstUnmet(world, ...SEPARATE)),
    alive: atTheEnd(({ world }) => forBothTeams(world, checkOwnTraffic) ?? firstUnmet(world, ...CONNECTED)),
  },
};

/** Runs a test for each team and returns the first failure. */
function forBothTeams(
  world: World,
  attempt: (world: World, pair: TeamPair) => string | undefined,
): Failure | undefined {
  for (const pair of TEAMS) {
    const reason = attempt(world, pair);
    if (reason !== undefined) return { kind: "failed", reason, facts: { ...pair } satisfies Facts };
  }
  return undefined;
}

function checkPermissions(world: World, { team }: TeamPair): string | undefined {
  const may = (action: string): boolean =>
    exec(world, `kubectl auth can-i ${action} -n ${team} --as=lead@${team}`).stdout.startsWith("yes");
  return ["create deployments.apps", "delete pods", "get secrets"].every(may) ? undefined : "rights";
}

const READ = ["get", "list", "watch"];

/** Permissions that reveal nothing about another team's workloads or Secrets. */
const PUBLIC: readonly Permissions[] = [
  {
    verbs: READ,
    resources: [
      "namespaces",
      "nodes",
      "storageclasses",
      "ingressclasses",
      "priorityclasses",
      "runtimeclasses",
      "customresourcedefinitions",
    ],
  },
  { verbs: ["get"], resources: ["/healthz*", "/livez*", "/readyz*", "/version*", "/api*", "/openapi*"] },
];

/** Permissions that can lift a team's quota or its Pod Security level, directly or through a stronger role. */
const LIFTS_LIMITS: readonly Permissions[] = [
  {
    verbs: ["update", "patch", "delete", "deletecollection"],
    groups: [""],
    resources: ["resourcequotas", "resourcequotas/status", "namespaces", "namespaces/status", "namespaces/finalize"],
  },
  { verbs: ["bind", "escalate"], groups: ["rbac.authorization.k8s.io"], resources: ["roles", "clusterroles"] },
];

function checkNoExtraPermissions(world: World): Failure | undefined {
  const bounds = TEAMS.flatMap(({ team }) => {
    const owner = namespaceOwnerSubjects(team, `lead@${team}`);
    return [
      permissionsWithin("rights/others", { of: owner, only: [{ namespace: team }, ...PUBLIC] }),
      permissionsWithin("rights/limits", { of: owner, never: LIFTS_LIMITS }),
    ];
  });
  return firstUnmet(world, ...bounds);
}

interface PodOptions {
  readonly flags?: string;
  readonly cpu?: string;
}

function admitsPod(world: World, team: string, pod: PodOptions): boolean {
  return exec(world, runPodCommand(team, "new", pod)).exitCode === 0;
}

function runPodCommand(team: string, name: string, { flags = "", cpu }: PodOptions): string {
  const resources = cpu === undefined ? {} : { resources: { requests: { cpu }, limits: { cpu } } };
  const spec = { containers: [{ name, image: "nginx:1.27", ...resources }] };
  const overrides = cpu === undefined ? "" : ` --overrides='${JSON.stringify({ spec })}'`;
  return `kubectl run ${name} -n ${team} --image=nginx:1.27 ${flags}${overrides}`;
}

function checkQuota(world: World, { team }: TeamPair): string | undefined {
  if (admitsPod(world, team, { cpu: "4001m" })) return "quota";
  if (!admitsPod(world, team, {})) return "quota/plain";
  if (!admitsPod(world, team, { cpu: "4" })) return "quota/tight";
  const { world: used } = exec(world, runPodCommand(team, "first", { cpu: "3" }));
  return admitsPod(used, team, { cpu: "2" }) ? "quota/total" : undefined;
}

function checkPodSecurity(world: World, { team }: TeamPair): string | undefined {
  return admitsPod(world, team, { flags: "--privileged" }) ? "privileged" : undefined;
}

function reaches(world: World, team: string, url: string, pod = "client"): boolean {
  return exec(world, `kubectl exec ${pod} -n ${team} -- curl -s -m 1 -o /dev/null ${url}`).exitCode === 0;
}

function checkIsolation(world: World, { team, other }: TeamPair): string | undefined {
  if (reaches(world, team, `http://${ipOf(world, other)}`)) return "apart";
  if (reaches(world, "default", `http://${ipOf(world, team)}`, "visitor")) return "apart/visitor";
  return reaches(world, team, `http://${OUTSIDE}`) ? "apart/outside" : undefined;
}

function checkOwnTraffic(world: World, { team }: TeamPair): string | undefined {
  if (reaches(world, team, "http://web")) return undefined;
  return reaches(world, team, `http://${ipOf(world, team)}`) ? "alive/names" : "alive";
}

function ipOf(world: World, namespace: string): string {
  const pod = objectAt(world, { plural: "pods", namespace, name: "web" }) as
    | { readonly status?: { readonly podIP?: string } }
    | undefined;
  return pod?.status?.podIP ?? "";
}
