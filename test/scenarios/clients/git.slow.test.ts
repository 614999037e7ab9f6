// What test/parity/git/git.test.ts cannot compare: the server, the limits, and how other features treat a repository.
import { boot, digest, exec, record, replay, workers, type World, writeFile } from "@workbook/engine";
import { expect, test } from "vitest";
import { homeFilesOf } from "../../../src/runtime/console/files.ts";

const URL = "https://git.workbook.example/shop.git";

const { world: start } = exec(
  boot(workers(1), { seed: 1 }),
  `git config --global user.name Ana; git config --global user.email ana@example.com
  git init -q -b main shop; cd shop; git remote add origin ${URL}
  echo 'image: nginx:1.27' > web.yaml; git add .; git commit -qm First --author='Bo <bo@example.com>' --date='3 days ago'
  echo 'image: nginx:1.28' > web.yaml; git commit -qam Second; git push -qu origin main`,
);

const printed = (world: World, line: string): string => exec(world, line).terminal;

test("a first push creates the repository, with that branch as its default", () => {
  expect(printed(start, `cd; git clone -q ${URL} copy; git -C copy log --format='%an, %ar%d'`)).toBe(
    "Ana, 0 seconds ago (HEAD -> main, origin/main, origin/HEAD)\nBo, 3 days ago\n",
  );
  expect(exec(start, "git clone https://git.workbook.example/other.git")).toMatchObject({
    stderr: "Cloning into 'other'...\nfatal: repository 'https://git.workbook.example/other.git/' not found\n",
    exitCode: 128,
  });
});

test("a recording restores the clone and the server, and an earlier world has neither's later commits", () => {
  const { world } = exec(start, "git revert HEAD; git push");
  const restored = replay(JSON.parse(JSON.stringify(record(world))) as ReturnType<typeof record>);
  const line = `git clone -q ${URL} ../copy; git -C ../copy log --oneline | wc -l; git log --oneline | wc -l`;
  expect(digest(restored)).toBe(digest(world));
  expect([printed(restored, line), printed(start, line)]).toEqual(["3\n3\n", "2\n2\n"]);
});

test.each([
  ["ls -A", ".git\nweb.yaml\n"],
  ["grep -rl nginx .", "./web.yaml\n"],
  ["cd; cp -r shop copy; mv copy moved; git -C moved status -sb", "## main...origin/main\n"],
  ["rm -rf .git; git status", "fatal: not a git repository (or any of the parent directories): .git\n"],
  ["echo x > .git/index; git status", "fatal: /home/learner/shop/.git/index is corrupt\n"],
  ["sed -i 's/$/AAAA/' .git/objects/pack; git log 2>&1 | cut -c1-17", "fatal: bad object\n"],
  ["git config pull.rebase true; git config color.ui always", "Warning: not simulated: the setting color.ui has no effect\n"],
])("%s", (line, expected) => {
  expect(printed(start, line)).toBe(expected);
});

test("docker build copies .git unless it is ignored", () => {
  const build = "docker build -q -t a . > /dev/null; docker run a ls -A /app";
  const { world } = exec(start, String.raw`printf 'FROM busybox\nCOPY . /app\n' > Dockerfile`);
  expect(printed(world, build)).toContain(".git\n");
  expect(printed(world, `echo .git > .dockerignore; ${build}`)).not.toContain(".git\n");
});

test("the editor and hand-ins do not see .git", () => {
  expect(Object.keys(homeFilesOf(start))).toEqual(["shop/web.yaml"]);
});

const DIVERGE = "git reset -q --hard HEAD~1; git commit -q --allow-empty -m Other";

test.each([
  ["", "git stash", "git stash"],
  ["", "git rebase -i origin/main", "git rebase -i"],
  ["", "git log --format=%G?", "the placeholder %G"],
  ["", "git show HEAD@{1}", "the revision HEAD@{1}"],
  ["", "git add -p", "git add -p"],
  ["", "git clone https://github.com/fluxcd/flux2.git", "the remote https://github.com/fluxcd/flux2.git"],
  ["echo >> web.yaml", "git commit -a", "an editor for the message"],
  ["echo a > web.yaml; git commit -qam Third", "git revert HEAD~1", "a revert that conflicts in web.yaml"],
  [DIVERGE, "git merge origin/main", "a merge of branches that have diverged"],
  [`${DIVERGE}; echo a > web.yaml; git commit -qam Third`, "git pull --rebase", "a rebase that conflicts in web.yaml"],
  ["git init -q inner", "git add .", "a repository inside another"],
  ["seq 9000 > a; git add a; seq 9000 | tac > a", "git diff", "a change that spans more than 5000 lines"],
  ["for n in $(seq 19); do git push -q https://git.workbook.example/r$n.git main; done", "git push https://git.workbook.example/last.git main", "more than 20 repositories"],
])("%s; %s is not simulated, and changes nothing", (setUp, line, what) => {
  const { world } = exec(start, setUp);
  const done = exec(world, line);
  expect([done.exitCode, done.terminal]).toEqual([1, expect.stringContaining(`git: not simulated: ${what}`)]);
  expect(done.world.files).toBe(world.files);
});

test("a history and a working tree have limits", () => {
  const large = writeFile(start, "/home/learner/shop/large", "x".repeat(1_600_000));
  expect(printed(large, "git add .; git status -s")).toMatch(/not simulated: a history of more than 1.5 MB.*\n\?\? large\n$/);
  const names = Array.from({ length: 1000 }, (_, index) => `/home/learner/shop/${index}`);
  const many = names.reduce((world, path) => writeFile(world, path, ""), start);
  expect(printed(many, "git status")).toContain("not simulated: a working tree with more than 1000 files");
});
