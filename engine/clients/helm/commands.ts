// The commands and flags of Helm 4.2, from its help. As in kubectl's command table, a flag is written
// `[shorthand,]name[:type][=default][?value if bare]`, and is boolean if it has no type.
import { boolFlag } from "../kubectl/flags/flag-set.ts";
import { printLine, type CommandSteps } from "../kubectl/session.ts";
import { type HelmContext, HELM_VERSION } from "./context.ts";
import { create, pack, pull, show } from "./verbs/charts.ts";
import { buildDependencies, listDependencies, updateDependencies } from "./verbs/dependency.ts";
import { get, history, list } from "./verbs/inspect.ts";
import { install, template } from "./verbs/install.ts";
import { lint } from "./verbs/lint.ts";
import { addRepository, listRepositories, removeRepositories, search, updateRepositories } from "./verbs/repo.ts";
import { status, test } from "./verbs/status.ts";
import { uninstall } from "./verbs/uninstall.ts";
import { rollback, upgrade } from "./verbs/upgrade.ts";

export interface HelmCommand {
  /** Each word with its aliases: `repo list|ls`. */
  readonly path: string;
  readonly usage: string;
  /** The least and the greatest number of arguments. */
  readonly args: readonly [number, number];
  readonly flags: string;
  /** Flags that Helm has and the simulation refuses. */
  readonly refused: string;
  readonly run: (context: HelmContext) => CommandSteps<void>;
}

export const GLOBAL_FLAGS =
  "n,namespace:string kubeconfig:string kube-context:string kube-apiserver:string kube-token:string kube-as-user:string kube-as-group:array kube-ca-file:string kube-insecure-skip-tls-verify kube-tls-server-name:string";
export const REFUSED_GLOBAL_FLAGS =
  "debug burst-limit:int qps:string color:string colour:string content-cache:string registry-config:string repository-cache:string repository-config:string";

/** Commands that Helm has and the simulation refuses. */
export const REFUSED_COMMANDS: readonly string[] = [
  "completion",
  "env",
  "plugin",
  "push",
  "registry",
  "verify",
  "repo index",
  "search hub",
];

const ANY = Number.POSITIVE_INFINITY;
const OUTPUT = "o,output:string=table";
const SOURCE_FLAGS = "repo:string version:string devel";
const ACCESS_FLAGS =
  "ca-file:string cert-file:string key-file:string keyring:string insecure-skip-tls-verify pass-credentials password:string username:string plain-http verify";
const VALUES_FLAGS =
  "f,values:list set:array set-file:array set-json:array set-literal:array set-string:array skip-schema-validation";
const WAIT_FLAGS = "no-hooks timeout:duration=5m wait:string?watcher";
const APPLY_FLAGS = `${WAIT_FLAGS} dry-run:string?unset force-conflicts wait-for-jobs`;
const DEPLOY_FLAGS = `${SOURCE_FLAGS} ${VALUES_FLAGS} ${APPLY_FLAGS} create-namespace description:string l,labels:pairs render-subchart-notes rollback-on-failure atomic skip-crds take-ownership`;
const REFUSED_DEPLOY_FLAGS = `${ACCESS_FLAGS} dependency-update disable-openapi-validation enable-dns force force-replace post-renderer:string post-renderer-args:array hide-secret name-template:string`;
const INSTALL_FLAGS = `${DEPLOY_FLAGS} g,generate-name replace server-side=true`;
const REVISION = "revision:int=0";

export const COMMANDS: readonly HelmCommand[] = [
  { path: "create", usage: "NAME", args: [1, 1], flags: "", refused: "p,starter:string", run: create },
  {
    path: "dependency|dep|dependencies build",
    usage: "CHART",
    args: [0, 1],
    flags: "skip-refresh",
    refused: ACCESS_FLAGS,
    run: buildDependencies,
  },
  {
    path: "dependency|dep|dependencies list|ls",
    usage: "CHART",
    args: [0, 1],
    flags: "",
    refused: "max-col-width:int",
    run: listDependencies,
  },
  {
    path: "dependency|dep|dependencies update|up",
    usage: "CHART",
    args: [0, 1],
    flags: "skip-refresh",
    refused: ACCESS_FLAGS,
    run: updateDependencies,
  },
  ...["all", "hooks", "manifest", "metadata", "notes", "values"].map((part): HelmCommand => ({
    path: `get ${part}`,
    usage: "RELEASE_NAME",
    args: [1, 1],
    run: (context) => get(context, part),
    ...(part === "values"
      ? { flags: `${REVISION} a,all ${OUTPUT}`, refused: "" }
      : { flags: REVISION, refused: { all: "template:string", metadata: OUTPUT }[part] ?? "" }),
  })),
  {
    path: "history|hist",
    usage: "RELEASE_NAME",
    args: [1, 1],
    flags: `max:int=256 ${OUTPUT}`,
    refused: "",
    run: history,
  },
  {
    path: "install",
    usage: "[NAME] [CHART]",
    args: [1, ANY],
    flags: `${INSTALL_FLAGS} hide-notes ${OUTPUT}`,
    refused: REFUSED_DEPLOY_FLAGS,
    run: install,
  },
  {
    path: "lint",
    usage: "PATH",
    args: [0, ANY],
    flags: `${VALUES_FLAGS} kube-version:string quiet strict`,
    refused: "with-subcharts",
    run: lint,
  },
  {
    path: "list|ls",
    usage: "",
    args: [0, 0],
    refused: "",
    run: list,
    flags: `A,all-namespaces d,date deployed failed f,filter:string m,max:int=256 no-headers offset:int=0 ${OUTPUT} pending r,reverse l,selector:string q,short superseded time-format:string uninstalled uninstalling`,
  },
  {
    path: "package",
    usage: "[CHART_PATH] [...]",
    args: [0, ANY],
    run: pack,
    flags: "app-version:string d,destination:string=. version:string",
    refused: `${ACCESS_FLAGS} u,dependency-update key:string passphrase-file:string sign`,
  },
  {
    path: "pull|fetch",
    usage: "[chart URL | repo/chartname] [...]",
    args: [1, ANY],
    flags: `${SOURCE_FLAGS} d,destination:string=. untar untardir:string=.`,
    refused: `${ACCESS_FLAGS} prov`,
    run: pull,
  },
  {
    path: "repo add",
    usage: "[NAME] [URL]",
    args: [2, 2],
    flags: "force-update",
    refused: `${ACCESS_FLAGS} allow-deprecated-repos password-stdin timeout:duration`,
    run: addRepository,
  },
  { path: "repo list|ls", usage: "", args: [0, 0], flags: `no-headers ${OUTPUT}`, refused: "", run: listRepositories },
  {
    path: "repo remove|rm",
    usage: "[REPO1 [REPO2 ...]]",
    args: [1, ANY],
    flags: "",
    refused: "",
    run: removeRepositories,
  },
  {
    path: "repo update|up",
    usage: "[REPO1 [REPO2 ...]]",
    args: [0, ANY],
    flags: "",
    refused: "timeout:duration",
    run: updateRepositories,
  },
  {
    path: "rollback",
    usage: "<RELEASE> [REVISION]",
    args: [1, ANY],
    flags: `${APPLY_FLAGS} history-max:int=10 server-side:string=auto`,
    refused: "cleanup-on-fail force force-replace",
    run: rollback,
  },
  {
    path: "search repo",
    usage: "[keyword]",
    args: [0, ANY],
    flags: `devel fail-on-no-result max-col-width:int=50 ${OUTPUT} r,regexp version:string l,versions`,
    refused: "",
    run: search,
  },
  ...["all", "chart", "crds", "readme", "values"].map((part): HelmCommand => ({
    path: `show|inspect ${part}`,
    usage: "[CHART]",
    args: [1, 1],
    flags: SOURCE_FLAGS,
    refused: `${ACCESS_FLAGS} jsonpath:string`,
    run: (context) => show(context, part),
  })),
  { path: "status", usage: "RELEASE_NAME", args: [1, 1], flags: `${REVISION} ${OUTPUT}`, refused: "", run: status },
  {
    path: "template",
    usage: "[NAME] [CHART]",
    args: [1, ANY],
    refused: `${REFUSED_DEPLOY_FLAGS} release-name validate`,
    run: template,
    flags: `${INSTALL_FLAGS} a,api-versions:list debug include-crds is-upgrade kube-version:string output-dir:string s,show-only:array skip-tests`,
  },
  {
    path: "test",
    usage: "[RELEASE]",
    args: [1, 1],
    flags: "logs timeout:duration=5m",
    refused: "filter:list",
    run: test,
  },
  {
    path: "uninstall|del|delete|un",
    usage: "RELEASE_NAME [...]",
    args: [1, ANY],
    refused: "",
    run: uninstall,
    flags: `${WAIT_FLAGS} cascade:string=background description:string dry-run ignore-not-found keep-history`,
  },
  {
    path: "upgrade",
    usage: "[RELEASE] [CHART]",
    args: [2, 2],
    refused: REFUSED_DEPLOY_FLAGS,
    run: upgrade,
    flags: `${DEPLOY_FLAGS} cleanup-on-fail hide-notes history-max:int=10 i,install ${OUTPUT} reset-then-reuse-values reset-values reuse-values server-side:string=auto`,
  },
  { path: "version", usage: "", args: [0, 0], flags: "short", refused: "template:string", run: version },
];

/** The simulation has no commit or compiler to name. */
function* version({ flags }: HelmContext): CommandSteps<void> {
  yield* printLine(
    boolFlag(flags, "short")
      ? HELM_VERSION
      : `version.BuildInfo{Version:"${HELM_VERSION}", GitCommit:"", GitTreeState:"", GoVersion:"", KubeClientVersion:"v1.36"}`,
  );
}
