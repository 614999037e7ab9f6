import { exec } from "@workbook/engine";
import { expect, test } from "vitest";
import { materials, mistakesIn, taskOfTemplate, templates, tryTask } from "../../../test/templating/exam-trial.ts";
import type { Report } from "../../model/report.ts";
import { assignedPaper, assignedPaperId } from "./assigned.ts";
import { route } from "./base.ts";
import { drawPaper, type Wanted } from "./draw.ts";
import { openPaper, type Paper, sheetOf } from "./paper.ts";
import { paperResult } from "./result.ts";
import { readTemplate } from "./template.ts";

test("no template has a mistake", () => {
  expect(templates.flatMap((file) => mistakesIn(taskOfTemplate(file, 1)))).toEqual([]);
});

/** The first template of each domain of each exam. `node test/templating/run.ts exams` tries them all. */
const sample = new Set(
  materials.exams.flatMap(({ id: exam, domains }) =>
    domains.map(({ id }) =>
      templates.find((file) =>
        readTemplate(materials.source("exams"), file).covers[exam.toLowerCase()]?.startsWith(`${id}/`),
      )!,
    ),
  ),
);

test.each([...sample])("template $number, $name, earns nothing untouched and everything solved", (file) => {
  expect(tryTask(taskOfTemplate(file, 1), false).problems).toEqual([]);
});

test.each(templates.filter(({ number }) => [5, 12, 47, 64, 65].includes(number)))(
  "template $number, $name, tells its right answers from those that only come close",
  (file) => expect(tryTask(taskOfTemplate(file, 1), true).problems).toEqual([]),
);

test("a corrected check leaves the codes and hosts of a seed's paper as they were released", () => {
  const highest = { templates: 102, applications: 4, causes: 55, distractions: 6 };
  expect(drawPaper({ exam: "cka", seed: 55_121, highest }, materials)).toMatchInlineSnapshot(
    `"paper/cka.nqxc40h972.2trx99qwapw.vfdxhv30ng5.wz7tsvvyhg.zcf6smmge26.t8je592cvr.bp9jc9xqq9j.v16525pjhg9za7.xq3vtmghe03.9bs2vqz7b36.qf2nfgadc4k.ra5qndgg6bj.bt76naydcah.sr74ac0.wp81bmp5r743wnb.r834pcdq2q0.05025647dv6.7027vrnq6"`,
  );
});

test("the templates for CKS leave the seeds and assignments of the other exams as they were released", () => {
  const highest = { templates: 124, applications: 4, causes: 55, distractions: 6 };
  const ckad =
    "paper/ckad.hnemgme588w.zzywcv8d5g7.6f4fk29wef.1vnv7k0t4tc.8b9zjwf2sf.q4sakva2zz2.qyza3csthw.24sdp0jp8g3.bb8bh98f3c1.rh5ff66b9.hd2re1x08r.dkhwje9fkxj.bhs7etc4sc5.0jpf805dwbk.64kcbsegkq2.vbrb8m60jx4.f9aa64c4b12.q50jnc";
  expect(drawPaper({ exam: "cka", seed: 7, highest }, materials)).toBe(
    "paper/cka.s72g8f3ewnj.d1yxpb9r0v0.heh3zv4d1qe.c66prd22jts.32t4tnx5xta.3py0s0sgh4.jajksv3v6hqbd9.01sfqa5bwyf.zyqrh92nc5aa1.87t2f3jtnzr.fn9thz50q1h.14xwzz2gvm.6z8rmdg6vv.mnmcqht90qn.v48pcjj3r7r.d8h0b0esat.vjbmf8s1247.9dvzc8",
  );
  expect(drawPaper({ exam: "ckad", seed: 7, highest }, materials)).toBe(ckad);
  expect(assignedPaper("paper/ckad-70rqgm21hk", materials)!.paperFor(7)).toBe(ckad);
});

test("every competency has a template unless it is left out, and every domain twice as many as a paper draws", () => {
  const covers = templates
    .map((file) => readTemplate(materials.source("exams"), file))
    .filter((one) => !one.replacedBy);
  for (const { id: exam, domains, tasks } of materials.exams)
    for (const { id, weight, competencies } of domains) {
      const own = covers.map((one) => one.covers[exam.toLowerCase()]).filter((name) => name?.startsWith(`${id}/`));
      const claimed = competencies.filter(({ isLeftOut }) => exam !== "CKS" || !isLeftOut);
      expect(new Set(own)).toEqual(new Set(claimed.map((one) => `${id}/${one.id}`)));
      expect(own.length).toBeGreaterThanOrEqual(2 * Math.ceil((weight * tasks) / 100));
    }
});

const paperOf = (wanted: Wanted) => openPaper(drawPaper(wanted, materials) as string, materials) as Paper;

test.each([
  ["cka", { troubleshooting: [5], architecture: [4], networking: [3], workloads: [3], storage: [2] }],
  ["ckad", { environment: [4], design: [3, 4], deployment: [3, 4], networking: [3, 4], observability: [3] }],
])("a %s paper has 17 different tasks on 17 hosts, by the published weights", (exam, counts) => {
  const papers = [1, 2, 3, 4, 5, 6].map((seed) => paperOf({ exam, seed }));
  for (const { tasks, exam: curriculum } of papers) {
    expect(new Set(tasks.map(({ host }) => host)).size).toBe(17);
    const titles = tasks.filter(({ template }) => template).map(({ words }) => words.title);
    expect(titles).toEqual([...new Set(titles)]);
    expect(titles).toHaveLength(exam === "cka" ? 15 : 17);
    for (const { id, weight } of curriculum.domains) {
      const own = tasks.filter(({ domain }) => domain.id === id);
      expect(counts[id as keyof typeof counts]).toContain(own.length);
      expect(own.reduce((sum, task) => sum + task.weight, 0)).toBeCloseTo(weight);
    }
  }
  expect(new Set(papers.map(({ id }) => id)).size).toBe(6);
  expect(drawPaper({ exam, seed: 1 }, materials)).toBe(papers[0]!.id);
});

test("a CKS paper has 15 different tasks by the published weights, and only it is partial", () => {
  const papers = [1, 2, 3, 4, 5, 6].map((seed) => paperOf({ exam: "cks", seed }));
  const titles = papers.map(({ tasks }) => new Set(tasks.map(({ words }) => words.title)));
  expect(titles.map(({ size }) => size)).toEqual([15, 15, 15, 15, 15, 15]);
  expect([...titles[0]!].filter((title) => titles.every((paper) => paper.has(title))).length).toBeLessThan(4);
  for (const { tasks, exam } of papers) {
    const shares = exam.domains.map((one) =>
      tasks.reduce((sum, task) => sum + (task.domain === one ? task.weight : 0), 0),
    );
    expect(shares.map(Math.round)).toEqual([15, 15, 10, 20, 20, 20]);
  }
  const sheet = sheetOf(papers[0]!);
  expect([sheet.title, sheet.passPercent, sheet.leftOut?.length]).toEqual(["Partial CKS practice paper", 67, 4]);
  expect(sheetOf(paperOf({ exam: "ckad", seed: 1 }))).not.toHaveProperty("leftOut");
});

test("an incident in a paper has a host, earns nothing untouched and everything solved", () => {
  const incident = paperOf({ exam: "cka", seed: 1 }).tasks.find(({ template }) => template === undefined)!;
  const { problems, start } = tryTask(incident, false);
  expect([problems, start?.topology.hostname, incident.domain.id]).toEqual([[], incident.host, "troubleshooting"]);
});

test("every domain has a drill of ten minutes", () => {
  for (const { id: exam, domains } of materials.exams)
    for (const { id: domain } of domains) {
      const { minutes, tasks } = paperOf({ exam, domain, seed: 3 });
      expect([minutes, ...tasks.map((task) => `${task.domain.id} ${task.weight}`)]).toEqual([
        10,
        `${domain} 50`,
        `${domain} 50`,
      ]);
    }
});

const STORED = "paper/cka.zfb3wq1n2f.brfpg8zfrm.f2ze2";

test("a stored paper keeps its tasks, and one that is cut short or changed is refused", () => {
  const { tasks } = sheetOf(openPaper(STORED, materials) as Paper);
  expect(tasks.map(({ host, title, task }) => `${host} ${title}: ${task.match(/(?<=`)[\w-]+(?=`)/g)}`))
    .toMatchInlineSnapshot(`
    [
      "host5964 Give a Deployment a persistent volume: orders-volume,6Gi,ReadWriteOnce,local,garnet,orders-data,orders",
      "host5625 Change the default StorageClass: retained",
    ]
  `);
  const damaged = [
    STORED.slice(0, -1),
    STORED.replace(/\.\w+/, ""),
    STORED.replace("cka", "ckad"),
    "",
    "paper/.".repeat(1e5),
  ];
  for (const id of damaged) expect(openPaper(id, materials)).toEqual({ problem: expect.stringContaining("mistyped") });
});

test.each([
  [{ exam: "kcna", seed: 1 }, 'no exam "kcna"; choose one of cka, ckad, cks'],
  [{ exam: "cka", seed: 1, domain: "design" }, 'no domain "design"'],
  [{ exam: "cka", seed: 0.5 }, "whole number"],
])("%o is refused", (wanted, problem) => {
  expect(drawPaper(wanted, materials)).toEqual({ problem: expect.stringContaining(problem) });
});

test("a result weighs the sub-tasks, and a broken rule costs the task", () => {
  const paper = openPaper(STORED, materials) as Paper;
  const attempts = (...failed: string[]) =>
    paper.tasks.map(({ lab }) => {
      const findings = lab.checks.map(({ id, points }) => {
        const passed = !failed.includes(id);
        return { id, passed, points: passed ? points : 0, maxPoints: points, reason: id, facts: { found: "this" } };
      });
      return {
        commands: ["sleep 1.5", "sleep 2"],
        seconds: 60,
        report: { findings, notSimulated: [] } as unknown as Report,
      };
    });
  expect(paperResult(paper, [])).toMatchObject({ percent: 0, points: 0, passed: false });
  expect(paperResult(paper, attempts())).toMatchObject({ percent: 100, passed: true, seconds: 120, readNext: [] });
  expect(paperResult(paper, attempts("default"))).toMatchObject({
    percent: 75,
    passed: true,
    domains: [{ percent: 75 }],
  });
  const { percent, passed, tasks, readNext } = paperResult(paper, attempts("kept"));
  const broken = tasks.find(({ points }) => points === 0)!;
  expect([percent, passed, readNext]).toEqual([50, false, [{ chapter: "storage", tasks: [broken.number] }]]);
  expect(broken).toMatchObject({ commands: ["sleep 2"], brokenRules: [{ id: "kept", observed: "this" }] });
  expect(broken?.subTasks.filter(({ passed }) => passed)).toEqual([]);
});

test("base has no tools, and a task's host is reached only from there", () => {
  const sheet = sheetOf(openPaper(STORED, materials) as Paper);
  const [first, second] = sheet.tasks.map(({ host }) => host);
  const onHost = (line: string, prompt = `learner@${first}$ `) => route(sheet, { task: sheet.tasks[0]!, prompt }, line);
  const onBase = (line: string) => route(sheet, undefined, line);
  expect(onBase("k get pods")).toMatchObject({ text: expect.stringContaining("k: command not found"), exitCode: 127 });
  expect(onBase("hostname")).toMatchObject({ text: "base\n" });
  expect(onBase(`ssh ${second}`)).toEqual({ kind: "enter", task: sheet.tasks[1] });
  for (const line of ["ssh worker-1", `ssh ${first} ls`]) expect(onBase(line)).toMatchObject({ exitCode: 255 });
  for (const host of [first, second, "base"]) expect(onHost(`ssh ${host}`)).toMatchObject({ exitCode: 255 });
  expect(
    [onHost("ssh worker-1"), onHost("exit", `root@${first}# `), onHost("exit"), onBase("exit")].map(({ kind }) => kind),
  ).toEqual(["run", "run", "leave", "quit"]);
  expect(onHost("task")).toMatchObject({ text: expect.stringContaining(sheet.tasks[0]!.task) });
  expect(onBase("task 3")).toMatchObject({ exitCode: 1 });
});

test.each([
  ["echo", "\n"],
  [`echo  "--- task  1" 'a $b'c # note`, "--- task  1 a $bc\n"],
  ["echo -n done", "done"],
  ["pwd", "/home/learner\n"],
  ...["echo $HOME", "echo a > b", "echo a; ls", "echo -e a", "echo *", `echo "a`].map((line) => [
    line,
    expect.stringContaining("not simulated"),
  ]),
])("on base, %s", (line, text) => {
  expect(route(sheetOf(openPaper(STORED, materials) as Paper), undefined, line)).toMatchObject({ text });
});

test.each([
  [13, "image", /^`\/opt\/answers\/image.txt` does not exist$/],
  [13, "restored", /^`kubectl .*` printed `.*`/],
  [3, "tainted", /^the node does not have this taint$/],
  [8, "default", /^these classes are marked as the default: standard$/],
  [101, "used", /^`kubectl .* printenv DB_password` printed `.+`$/],
  [75, "expanded", /^`[\w.]+` of \S+ is `\d+Gi` instead of `\d+Gi`$/],
])("template %i says where the observed value of %s comes from", (number, id, sentence) => {
  const task = taskOfTemplate(
    templates.find((one) => one.number === number)!,
    1,
  );
  const failure = tryTask(task, false).tried[0]!.failures.find((one) => one.startsWith(`${id} `));
  expect(failure?.split(" | ").slice(2, -1).join(" | ")).toMatch(sentence);
});

test("every expression has a sentence for its failure", () => {
  const unexplained = templates.filter((file) =>
    readTemplate(materials.source("exams"), file)
      .checks.flatMap(({ conditions = [] }) => conditions)
      .some(({ cel, holds = cel, command, phrase }) => holds !== undefined && (command ?? phrase) === undefined),
  );
  expect(unexplained.map(({ number }) => number)).toEqual([]);
});

test("a task that resolves names begins after CoreDNS is ready, also if its first probe failed", () => {
  const task = taskOfTemplate(
    templates.find(({ number }) => number === 66)!,
    17,
  );
  const { start } = tryTask(task, false);
  expect(exec(start!, "kubectl -n kube-system get deployment coredns").stdout).toContain("2/2");
});

test("an assigned paper does not change when a template is replaced by a new one", () => {
  const files = materials.source("exams");
  const old = "templates/007-static-volume.yaml";
  const texts = {
    ...files.texts,
    [old]: `${files.texts[old]}replacedBy: 900\n`,
    "templates/900-new.yaml": files.texts[old]!,
  };
  const exams = { ...files, texts };
  const grown = {
    ...materials,
    source: (name) => (name === "exams" ? exams : materials.source(name)),
  } as typeof materials;
  const id = assignedPaperId({ exam: materials.exams[0]!, isPersonal: true }, materials);
  const papers = (from: typeof materials, entry = id) => [1, 2, 3].map(assignedPaper(entry, from)!.paperFor);
  expect(papers(grown)).toEqual(papers(materials));
  expect(new Set(papers(materials)).size).toBe(3);
  const later = assignedPaperId({ exam: materials.exams[0]!, isPersonal: true }, grown);
  expect(papers(grown, later)).not.toEqual(papers(materials));
  expect(assignedPaper(later, materials)).toBeUndefined();
});
