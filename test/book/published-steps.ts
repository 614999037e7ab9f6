// The commands that the manual and the action give to users, so that tests run exactly those.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";

type Variables = Readonly<Record<string, string>>;

interface Action {
  readonly inputs: Readonly<Record<string, { readonly default: string }>>;
  readonly runs: { readonly steps: readonly { readonly env?: Variables; readonly run?: string }[] };
}

const ROOT = join(import.meta.dirname, "../..");

/** The action's grading step for these inputs. `actionPath` is the clone or the installed package that grades. */
export function gradingStep(
  given: Variables,
  actionPath: string = ROOT,
): { readonly script: string; readonly env: Variables } {
  const { inputs, runs } = parse(readFileSync(join(ROOT, "action.yml"), "utf8")) as Action;
  const { env = {}, run = "" } = runs.steps.at(-1) ?? {};
  const values = Object.entries(env).map(([name, text]) => {
    const input = /inputs\.([\w-]+)/.exec(text)?.[1] ?? "";
    return [name, given[input] ?? inputs[input]?.default ?? ""] as const;
  });
  return { script: run, env: { ...Object.fromEntries(values), GITHUB_ACTION_PATH: actionPath } };
}

/** The two lines with which a page of the manual installs the package from `spec`, a Git URL. */
export function installationFromGit(page: string, verb: "install" | "pack", spec: string): string {
  const text = readFileSync(join(ROOT, "docs/guide", page), "utf8");
  const lines = new RegExp(`npm ${verb} .*"git\\+URL#COMMIT"\n.*`).exec(text)?.[0];
  if (lines === undefined) throw new Error(`${page} has no npm ${verb} from a Git URL`);
  return lines.replace("git+URL#COMMIT", () => spec).replace(/\n */, " && ");
}
