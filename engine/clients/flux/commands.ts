// The subcommands of flux. A grammar lists only the simulated flags.
import type { Grammar } from "../../foundations/formats/grammar.ts";
import type { CommandSteps } from "../kubectl/session.ts";
import { check } from "./check.ts";
import { type Flux, type FluxKind, kustomizationKind, sourceKind } from "./context.ts";
import { deleteObject, reconcile, resume, suspend } from "./control.ts";
import { createKustomization, createSource } from "./create.ts";
import { diff } from "./diff.ts";
import { events, get, getAll } from "./get.ts";
import { exportObjects, tree } from "./inspect.ts";
import { install } from "./install.ts";
import { trace } from "./trace.ts";

export interface Subcommand {
  /** Its words, each with its other spellings after `|`. */
  readonly path: string;
  readonly usage: string;
  readonly flags: Grammar;
  readonly run: (flux: Flux) => CommandSteps<void>;
}

/** These have the same meaning as kubectl's. */
export const CONNECTION_FLAGS: readonly string[] = ["kubeconfig", "context", "as", "as-group", "token"];
export const GLOBAL_FLAGS: Grammar = `h|help n|namespace= timeout= ${CONNECTION_FLAGS.map((name) => `${name}=`).join(" ")}`;

const CREATE_FLAGS = "interval= label= export?";
const GET_FLAGS = "A|all-namespaces? no-header? status-selector= l|label-selector=";

function forBothKinds(
  verb: string,
  flags: Grammar,
  run: (flux: Flux, kind: FluxKind) => CommandSteps<void>,
): readonly Subcommand[] {
  const usage = verb === "get" ? "[NAME]" : "NAME";
  const words = verb === "get" ? ["sources|source", "kustomizations|kustomization|ks"] : ["source", "kustomization|ks"];
  const own = verb === "reconcile" ? "with-source?" : flags;
  return [
    { path: `${verb} ${words[0] ?? ""} git`, usage, flags, run: (flux) => run(flux, sourceKind()) },
    { path: `${verb} ${words[1] ?? ""}`, usage, flags: own, run: (flux) => run(flux, kustomizationKind()) },
  ];
}

export const COMMANDS: readonly Subcommand[] = [
  { path: "check", usage: "", flags: "pre?", run: check },
  { path: "install", usage: "", flags: "components= export?", run: install },
  {
    path: "create source git",
    usage: "NAME --url=URL --branch=BRANCH",
    flags: `url= branch= tag= commit= ref-name= secret-ref= ignore-paths= ${CREATE_FLAGS}`,
    run: createSource,
  },
  {
    path: "create kustomization|ks",
    usage: "NAME --source=NAME --path=DIRECTORY",
    flags: `source= path= prune? wait? depends-on= health-check= health-check-timeout= retry-interval= service-account= target-namespace= ${CREATE_FLAGS}`,
    run: createKustomization,
  },
  { path: "get all", usage: "", flags: GET_FLAGS, run: getAll },
  ...forBothKinds("get", `${GET_FLAGS} w|watch?`, get),
  ...forBothKinds("reconcile", "", reconcile),
  ...forBothKinds("suspend", "all?", suspend),
  ...forBothKinds("resume", "all? wait?", resume),
  ...forBothKinds("export", "all?", exportObjects),
  ...forBothKinds("delete", "s|silent?", deleteObject),
  { path: "tree kustomization|ks", usage: "NAME", flags: "compact?", run: tree },
  { path: "diff kustomization|ks", usage: "NAME --path=DIRECTORY", flags: "path= progress-bar?", run: diff },
  { path: "trace", usage: "KIND NAME", flags: "", run: trace },
  { path: "events", usage: "", flags: "A|all-namespaces? for= types=", run: events },
];

export const nameOf = ({ path }: Subcommand): string => path.replaceAll(/\|\S+/g, "");
