// The grammar of docker and podman, in the notation of engine/foundations/formats/grammar.ts. Source: the help of Docker 29.5 and Podman 4.3.
// cspell:ignore buildx
import type { Grammar } from "../../foundations/formats/grammar.ts";
import { build } from "./builder/build.ts";
import type { DockerContext, DockerSteps } from "./context.ts";
import { history, images, inspect } from "./listings.ts";
import { load, prune, remove, save, tag } from "./local-images.ts";
import { login, logout } from "./login.ts";
import { runContainer } from "./run-container.ts";
import { pull, push } from "./transfer.ts";

export interface Subcommand {
  readonly run: (call: DockerContext) => DockerSteps<void>;
  readonly usage: string;
  readonly operands: readonly [least: number, most: number];
  readonly flags: Grammar;
  /** Podman's grammar, where it differs from Docker's. */
  readonly podman?: Grammar;
  readonly podmanOperands?: readonly [least: number, most: number];
  /** Podman's error for a wrong number of operands, if it differs from cobra's. */
  readonly podmanCountProblem?: string;
}

const MANY = Number.POSITIVE_INFINITY;

/** The simulation's registries have valid certificates, so verifying them changes nothing. */
const REGISTRY_FLAGS = "tls-verify? creds=";

export const COMMANDS: Readonly<Record<string, Subcommand>> = {
  build: {
    run: build,
    usage: "[OPTIONS] PATH | URL | -",
    operands: [1, 1],
    flags:
      "t|tag= f|file= build-arg= secret= target= label= q|quiet no-cache pull? platform= progress= iidfile= push load rm force-rm",
    podman: "format= layers",
    podmanOperands: [0, 1],
  },
  history: {
    run: history,
    usage: "[OPTIONS] IMAGE",
    operands: [1, 1],
    flags: "format= H|human no-trunc q|quiet ! platform=",
  },
  images: {
    run: images,
    usage: "[OPTIONS] [REPOSITORY[:TAG]]",
    operands: [0, 1],
    flags: "a|all digests f|filter= format= no-trunc q|quiet ! tree",
    podman: "n|noheading",
  },
  inspect: {
    run: inspect,
    podmanCountProblem: "no names or ids specified",
    usage: "[OPTIONS] NAME|ID [NAME|ID...]",
    operands: [1, MANY],
    flags: "f|format= type= ! s|size platform=",
  },
  load: {
    run: load,
    podmanCountProblem: "`podman load` takes no arguments",
    usage: "[OPTIONS]",
    operands: [0, 0],
    flags: "i|input= q|quiet ! platform=",
  },
  login: {
    run: login,
    usage: "[OPTIONS] [SERVER]",
    operands: [0, 1],
    flags: "u|username= p|password= password-stdin !",
    podman: "tls-verify?",
  },
  logout: { run: logout, usage: "[SERVER]", operands: [0, 1], flags: "!" },
  prune: {
    run: prune,
    podmanCountProblem: "`podman image prune` takes no arguments",
    usage: "[OPTIONS]",
    operands: [0, 0],
    flags: "a|all f|force ! filter=",
  },
  pull: {
    run: pull,
    usage: "[OPTIONS] NAME[:TAG|@DIGEST]",
    operands: [1, 1],
    flags: "q|quiet platform= ! a|all-tags disable-content-trust?",
    podman: REGISTRY_FLAGS,
    podmanOperands: [1, MANY],
  },
  push: {
    run: push,
    usage: "[OPTIONS] NAME[:TAG]",
    operands: [1, 1],
    flags: "a|all-tags q|quiet platform= ! disable-content-trust?",
    podman: REGISTRY_FLAGS,
    podmanOperands: [1, 2],
  },
  rmi: {
    run: remove,
    podmanCountProblem: "image name or ID must be specified",
    usage: "[OPTIONS] IMAGE [IMAGE...]",
    operands: [1, MANY],
    flags: "f|force no-prune ! platform=",
  },
  run: {
    run: runContainer,
    usage: "[OPTIONS] IMAGE [COMMAND] [ARG...]",
    operands: [1, MANY],
    flags: "rm i|interactive t|tty name= e|env= entrypoint= u|user= w|workdir=",
  },
  save: {
    run: save,
    podmanCountProblem: "need at least 1 argument",
    usage: "[OPTIONS] IMAGE [IMAGE...]",
    operands: [1, MANY],
    flags: "o|output= ! platform=",
    podman: "q|quiet format= m|multi-image-archive",
  },
  tag: {
    run: tag,
    usage: "SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]",
    operands: [2, 2],
    flags: "!",
    podmanOperands: [2, MANY],
  },
};

/** The simulated subcommands of each group, by their names in `COMMANDS`. */
export const GROUPS: Readonly<Record<string, Grammar>> = {
  image: "build history images|ls|list inspect load prune pull push rmi|rm|remove save tag",
  builder: "build",
  buildx: "build|b",
  container: "run",
};

export const OTHER_COMMANDS: Grammar = `attach auto-update bake checkpoint commit completion compose config context cp create diff events exec export farm generate healthcheck import
  info init kill kube logs machine manifest mount network node pause play plugin pod port ps rename restart rm scout search secret service stack start stats stop swarm system top
  trust unmount unpause unshare untag update version volume wait`;

/** For a subcommand or a flag of `run` that concerns running containers, the nearest kubectl command. */
const KUBECTL_COMMANDS: readonly (readonly [RegExp, string])[] = [
  [/^(?:ps|ls|list)$/, "kubectl get pods"],
  [/^logs$/, "kubectl logs POD"],
  [/^exec$/, "kubectl exec -it POD -- COMMAND"],
  [/^(?:stop|kill|rm)$/, "kubectl delete pod POD"],
  [/^(?:create|start|-d\w*|--detach|--restart)\b/, "kubectl run NAME --image=IMAGE"],
  [/^(?:port|-p|--publish)\b/, "kubectl port-forward POD 8080:PORT"],
  [/^inspect$/, "kubectl describe pod POD"],
  [/^stats$/, "kubectl top pods"],
  [/^cp$/, "kubectl cp POD:PATH FILE"],
  [/^compose$/, "kubectl apply -f FILE, with a Kubernetes manifest"],
];

export function inCluster(word: string): string | undefined {
  const [, command] = KUBECTL_COMMANDS.find(([pattern]) => pattern.test(word)) ?? [];
  return command && `containers run in the cluster's Pods, so use ${command}`;
}
