// Follows the manual's first page for a learner, for a teacher and for an author, with the commands that each prints.
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { labOf } from "@workbook/labs";
import { expect, onTestFinished, test } from "vitest";
import { top } from "../structure/tree.ts";
import { launch, PROGRAM } from "./pseudo-terminal.ts";
import { runWorkbook } from "./run-workbook.ts";

function follow(name: string) {
  const page = readFileSync(`${top}/docs/guide/${name}.md`, "utf8");
  const home = mkdtempSync(join(tmpdir(), "workbook-first-"));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const read = (path: string) => readFileSync(join(home, path), "utf8");
  const write = (path: string, text: string) => writeFileSync(join(home, path), text);
  return {
    page,
    home,
    read,
    write,
    /** `read` and `play` run until they are stopped, and have their own tests. */
    commands: page.match(/(?<=^workbook )(?!read|play).*/gm) ?? [],
    result: /```text\n([^`]*)/.exec(page)?.[1],
    run: (line: string) => runWorkbook(home, line.split(" ")),
    copy: (from: string, to: string) => cpSync(join(home, from), join(home, to), { recursive: true }),
    edit: (path: string, from: string, to: string) => write(path, read(path).replace(from, to)),
  };
}

test("a learner who wins the first level sees the list that the page shows", async () => {
  const { page, home, commands: others, result, run, write } = follow("learn");
  const played = launch(process.execPath, [PROGRAM, ...page.match(/(?<=^workbook )play.*/m)![0].split(" ")], home);
  await played.after("", /○ /);
  const { id, solution } = labOf("termination/save-the-requests")!;
  for (const [name, text] of Object.entries(solution.files)) write(`my-answer/${id}/${name}`, text);
  for (const line of others) expect(await run(line), line).toMatchObject({ code: 0 });
  expect((await run(others.at(-1)!)).out).toContain(result);
});

test("a teacher writes an assignment, grades a class, and gets a file for Canvas", async () => {
  const { page, commands, run, copy, read, write } = follow("teach-a-class");
  const [create, assign, grade] = commands;
  expect(await run(create!)).toMatchObject({ code: 0 });
  const [, path, text] = /```yaml title="(.+)"\n([^]*?)```/.exec(page)!;
  write(path!, `${text}site: false\n`);
  expect(await run(assign!)).toMatchObject({ code: 0 });
  for (const name of ["Ada Lo", "Cy Wu"]) copy("onboarding/handout", `class/${name}`);
  const work = /work: \[(.*)\]\n.*\n.*work: \[(.*)\]/.exec(text!)!.slice(1).join(", ").replaceAll(",", "");
  await run(`start ${work} --labs onboarding/labs --assignment class/2 --solution`);
  expect(await run(grade!)).toMatchObject({ code: 1 });
  expect(read("overview.html")).toContain("Ada Lo");
  expect(read("gradebook.csv")).toMatch(/^2,.*,(\d+),\1,\r/m);

  const learners = ['"Lo, Ada",1,,', '"Ng, Ben",2,,4', '"Wu, Cy",3,,7', '"Yi, Di",4,,'];
  write(
    "export.csv",
    ["Student,ID,Section,Kubernetes in two days (7)", "Points Possible,,,10", ...learners].join("\n"),
  );
  const { code, error } = await run(follow("canvas-and-moodle").commands[0]!.replace("submissions.zip", "class"));
  expect([code, error.match(/(?<=no row for )\w+/g)]).toEqual([1, ["Wu", "Yi"]]);
  expect(read("import.csv").split("\r\n").slice(2, -1)).toEqual(['"Lo, Ada",1,,,,0', '"Ng, Ben",2,,,,10']);
});

test("an author changes a lab, and adds a level to a series", async () => {
  const { commands, run, copy, edit } = follow("first-lab");
  const [newLab, verify, start, grade, newSeries, verifySeries, startSeries] = commands;
  await run(newLab!);
  expect((await run(verify!)).out).toContain("all as they should be");
  edit("labs/shop/lab.yaml", "equals: 3", "equals: 4");
  expect((await run(verify!)).out).toMatch(/reference +0 of 1/);
  edit("labs/shop/solution/shop.yaml", "replicas: 3", "replicas: 4");
  for (const line of [verify, start, newSeries]) expect(await run(line!), line).toMatchObject({ code: 0 });
  expect(await run(grade!)).toMatchObject({ code: 1 });

  copy("labs/goodbye/drag-the-pause", "labs/goodbye/slower-proxy");
  edit("labs/goodbye/slower-proxy/lab.yaml", "number: 1", "number: 2");
  edit("labs/goodbye/slower-proxy/lab.yaml", "millis: 2500", "millis: 3500");
  edit("labs/goodbye/write-the-hook/lab.yaml", "number: 2", "number: 3");
  expect(await run(verifySeries!)).toMatchObject({ code: 0 });
  expect((await run(startSeries!)).out).toContain("3 levels");
});
