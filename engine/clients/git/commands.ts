// The subcommands of git. A grammar lists only the simulated flags.
import type { Grammar } from "../../foundations/formats/grammar.ts";
import { fatal, type Git, type GitSteps, type Run } from "./context.ts";
import { DIFF_FLAGS } from "./diff/output.ts";
import { findRepository, isBare, readWorkingTree } from "./repository.ts";
import { blame } from "./verbs/blame.ts";
import { branch } from "./verbs/branch.ts";
import { commit, revert } from "./verbs/commit.ts";
import { config } from "./verbs/config.ts";
import { clone, init } from "./verbs/create.ts";
import { diff } from "./verbs/diff.ts";
import { fetch } from "./verbs/fetch.ts";
import { add, listFiles, move, remove } from "./verbs/files.ts";
import { log, show } from "./verbs/log.ts";
import { merge, pull } from "./verbs/merge.ts";
import { push } from "./verbs/push.ts";
import { rebase } from "./verbs/rebase.ts";
import { remote } from "./verbs/remote.ts";
import { reset, restore } from "./verbs/restore.ts";
import { revParse } from "./verbs/rev-parse.ts";
import { status } from "./verbs/status.ts";
import { checkout, switchBranch } from "./verbs/switch.ts";
import { tag } from "./verbs/tag.ts";

export interface Subcommand {
  readonly usage: string;
  readonly flags: Grammar;
  readonly run: (run: Run) => GitSteps<void>;
}

type Verb = ((git: Git) => GitSteps<void>) | ((git: Git) => void);

/** For a verb that also works in a bare repository. */
function inRepository(verb: Verb): Subcommand["run"] {
  return function* start(run) {
    const repository = yield* findRepository(run);
    if (repository === undefined) throw fatal("not a git repository (or any of the parent directories): .git");
    if (!isBare(repository)) yield* readWorkingTree(run, repository);
    yield* verb({ ...run, repository }) ?? [];
  };
}

function inWorkingTree(verb: Verb): Subcommand["run"] {
  return inRepository(function* start(git) {
    if (isBare(git.repository)) throw fatal("this operation must be run in a work tree");
    yield* verb(git) ?? [];
  });
}

const COMMIT_FORMAT = "oneline pretty? format= date= decorate no-decorate abbrev-commit";
const SWITCH_FLAGS = "t|track no-track q|quiet";

export const COMMANDS: Readonly<Record<string, Subcommand>> = {
  add: { usage: "PATH...", flags: "A|all u|update f|force n|dry-run v|verbose", run: inWorkingTree(add) },
  blame: { usage: "[REVISION] FILE", flags: "L= e|show-email s l date=", run: inWorkingTree(blame) },
  branch: {
    usage: "[NAME [START]]",
    flags:
      "a|all r|remotes v|verbose l|list show-current d|delete D m|move M f|force u|set-upstream-to= unset-upstream",
    run: inRepository(branch),
  },
  checkout: {
    usage: "[REVISION] [-- PATH...]",
    flags: `b= B= d|detach f|force ${SWITCH_FLAGS}`,
    run: inWorkingTree(checkout),
  },
  clone: { usage: "URL [DIRECTORY]", flags: "b|branch= o|origin= q|quiet", run: clone },
  commit: {
    usage: "-m MESSAGE [PATH...]",
    flags: "m|message= F|file= a|all amend no-edit reset-author author= date= allow-empty s|signoff q|quiet",
    run: inWorkingTree(commit),
  },
  config: { usage: "KEY [VALUE]", flags: "global local l|list get unset", run: config },
  diff: {
    usage: "[REVISION [REVISION]] [-- PATH...]",
    flags: `cached|staged exit-code quiet ${DIFF_FLAGS}`,
    run: inRepository(diff),
  },
  fetch: { usage: "[REMOTE [BRANCH...]]", flags: "all p|prune t|tags q|quiet", run: inRepository(fetch) },
  init: { usage: "[DIRECTORY]", flags: "b|initial-branch= bare q|quiet", run: init },
  log: {
    usage: "[RANGE] [-- PATH...]",
    flags: `n|max-count= skip= all graph reverse follow author= grep= i|regexp-ignore-case E|extended-regexp S= since|after= until|before= no-merges first-parent ${COMMIT_FORMAT} ${DIFF_FLAGS}`,
    run: inRepository(log),
  },
  "ls-files": {
    usage: "[PATH...]",
    flags: "c|cached s|stage o|others m|modified d|deleted exclude-standard",
    run: inWorkingTree(listFiles),
  },
  merge: { usage: "REVISION", flags: "ff-only no-edit q|quiet", run: inWorkingTree(merge) },
  mv: { usage: "SOURCE... DESTINATION", flags: "f|force v|verbose", run: inWorkingTree(move) },
  pull: {
    usage: "[REMOTE [BRANCH]]",
    flags: "ff-only r|rebase no-rebase p|prune t|tags q|quiet",
    run: inWorkingTree(pull),
  },
  push: {
    usage: "[REMOTE [REFSPEC...]]",
    flags: "u|set-upstream all tags follow-tags d|delete f|force force-with-lease n|dry-run q|quiet",
    run: inRepository(push),
  },
  rebase: { usage: "[REVISION]", flags: "q|quiet", run: inWorkingTree(rebase) },
  remote: { usage: "[add|remove|get-url|set-url NAME [URL]]", flags: "v|verbose", run: inRepository(remote) },
  reset: { usage: "[REVISION] [-- PATH...]", flags: "soft mixed hard q|quiet", run: inWorkingTree(reset) },
  restore: { usage: "PATH...", flags: "s|source= S|staged W|worktree", run: inWorkingTree(restore) },
  "rev-parse": {
    usage: "REVISION...",
    flags: "short? abbrev-ref verify q|quiet show-toplevel is-inside-work-tree",
    run: inRepository(revParse),
  },
  revert: { usage: "REVISION...", flags: "no-edit n|no-commit", run: inWorkingTree(revert) },
  rm: { usage: "PATH...", flags: "r cached f|force q|quiet ignore-unmatch", run: inWorkingTree(remove) },
  show: { usage: "[REVISION[:PATH]]", flags: `${COMMIT_FORMAT} ${DIFF_FLAGS}`, run: inRepository(show) },
  status: {
    usage: "[PATH...]",
    flags: "s|short b|branch porcelain? u|untracked-files? ignored",
    run: inWorkingTree(status),
  },
  switch: {
    usage: "BRANCH",
    flags: `c|create= C|force-create= d|detach f|force|discard-changes ${SWITCH_FLAGS}`,
    run: inWorkingTree(switchBranch),
  },
  tag: {
    usage: "[NAME [REVISION]]",
    flags: "a|annotate m|message= f|force d|delete l|list n?",
    run: inRepository(tag),
  },
};

/** Git's other commands. Source: `git help -a` of Git 2.39. */
export const OTHER_COMMANDS: readonly string[] =
  "am annotate apply archive bisect bugreport bundle cat-file check-attr check-ignore check-mailmap check-ref-format checkout-index cherry cherry-pick clean column commit-graph commit-tree count-objects credential daemon describe diagnose diff-files diff-index diff-tree difftool fast-export fast-import fetch-pack filter-branch fmt-merge-msg for-each-ref for-each-repo format-patch fsck fsck-objects gc get-tar-commit-id grep hash-object hook imap-send index-pack init-db instaweb interpret-trailers ls-remote ls-tree mailinfo mailsplit maintenance merge-base merge-file merge-index mergetool mktag mktree multi-pack-index name-rev notes pack-objects pack-redundant pack-refs patch-id pickaxe prune prune-packed quiltimport range-diff read-tree receive-pack reflog repack replace request-pull rerere rev-list send-pack shell shortlog show-branch show-index show-ref sparse-checkout stage stash stripspace submodule subtree symbolic-ref unpack-file unpack-objects update-index update-ref update-server-info upload-archive upload-pack var verify-commit verify-pack verify-tag whatchanged worktree write-tree".split(
    " ",
  );
