// The files of a GitRepository at a revision. A real source-controller stores them as an archive; here they are read
// from the Git server again, which keeps every commit.
import { send, type Sync } from "../../control-plane/controllers/library/sync.ts";
import { ignoredPartOf, parseIgnoreRules } from "../../foundations/formats/git/ignore.ts";
import { type Objects, parsePack, readObject, snapshotOf } from "../../foundations/formats/git/objects.ts";
import { type HostedRepository, hostedPathOf } from "../../foundations/formats/git/protocol.ts";

/** A request below this path goes to the Git server. */
export const GIT_PATH = "/git";

/** Source: "Default exclusions" in the specification of GitRepository. */
const EXCLUSIONS =
  ".git/ .gitignore .gitmodules .gitattributes *.jpg *.jpeg *.gif *.png *.wmv *.flv *.tar.gz *.zip .github/ .circleci/ .travis.yml .gitlab-ci.yml appveyor.yml .drone.yml cloudbuild.yaml codeship-services.yml codeship-steps.yml .goreleaser.yml .sops.yaml .flux.yaml";

export interface Clone {
  readonly refs: HostedRepository["refs"];
  readonly objects: Objects;
}

/** Undefined if the server has no such repository. */
export function* cloneOf(url: string): Sync<Clone | undefined> {
  const { code, body } = yield* send({ method: "GET", path: GIT_PATH + (hostedPathOf(url) ?? "/") });
  if (code !== 200) return undefined;
  const { refs, pack } = body as HostedRepository;
  return { refs, objects: parsePack(pack) };
}

/** A commit's files by path. `ignore` is the field of the GitRepository. */
export function filesAt(
  { objects }: Clone,
  id: string,
  ignore = "",
): readonly (readonly [path: string, text: string])[] {
  const files = [...snapshotOf(objects, id)].map(
    ([path, entry]) => [path, readObject(objects, entry.id).text] as const,
  );
  const own = [
    ...files
      .filter(([path]) => /(?:^|\/)\.sourceignore$/.test(path))
      .flatMap(([path, text]) => parseIgnoreRules(text, path.replace(/\.sourceignore$/, ""))),
    ...parseIgnoreRules(ignore, ""),
  ];
  // Any rule of the user's replaces the defaults.
  const rules = own.length > 0 ? own : parseIgnoreRules(EXCLUSIONS.replaceAll(" ", "\n"), "");
  return files.filter(([path]) => ignoredPartOf(rules, path) === undefined);
}
