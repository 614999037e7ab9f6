// One product: a translation changes what is shown, and nothing that is graded, hashed or stored.
import { formatEvent } from "@workbook/engine";
import {
  complaintAbout,
  drawIncident,
  drawPaper,
  followed,
  generate,
  itemWordsFor,
  labOf,
  labs,
  listCauses,
  normalizedAnswers,
  openPaper,
  paperResult,
  quantityOf,
  quizzes,
  route,
  rulesOf,
  sentenceOf,
  sheetOf,
  translatedSource,
  variantsOf,
  words,
  wordsFrom,
} from "@workbook/labs";
import { expect, test } from "vitest";
import curricula from "../../docs/exam.json" with { type: "json" };
import { examTask, taskId } from "../../labs/kinds/exams/task.ts";
import { readTemplate, templateFiles } from "../../labs/kinds/exams/template.ts";
import { dataFiles } from "./generated.ts";
import { translationOf } from "./translation.ts";

const translation = translationOf("zh-Hans");
const chinese = wordsFrom(translation);
const source = translatedSource(dataFiles, translation);
const HAN = /\p{sc=Han}/u;

test("every lab has a Chinese task, and shares the translation of the scope check and the rules", () => {
  expect(labs.filter(({ id }) => !HAN.test(chinese.labs[id]!.task))).toEqual([]);
  const titles = Object.values(chinese.labs).flatMap(({ checks }) => Object.values(checks).map(({ title }) => title));
  expect(titles).toContain(chinese.common.scopeCheck.title);
  expect(titles).not.toContain(words.common.scopeCheck.title);
  const lab = {
    ...labOf("probes/slow-starter")!,
    mayChange: ["Pod a", "Pod b"],
    mustKeep: [],
    checks: [{ id: "x", isInvariant: true }],
  };
  const [guard, scope] = rulesOf(lab, { checks: { x: { title: "保留探针" } } }, chinese.common);
  expect([guard, scope]).toEqual(["保留探针。", expect.stringContaining("Pod `a`、Pod `b`。")]);
  expect(wordsFrom(translationOf("en")).labs).toEqual(words.labs);
});

test("lists, alternatives and labels are joined with Chinese punctuation", () => {
  const cells = [{ id: "fetch/who", isRight: false, answered: "a, b", expected: "yes ∨ no" }];
  const finding = { id: "x", passed: false, points: 0, maxPoints: 1, reason: "start", facts: {}, cells };
  const [cell] = sentenceOf("pod-creation/ten-broken-pods", finding, chinese).cells;
  expect(cell).toMatchObject({ title: "fetch：who", answered: "a、b", expected: "是或否" });
  expect(followed("谁拉取镜像？", "kubelet", chinese.phrases)).toBe("谁拉取镜像？kubelet");
  const choice = { id: "q", kind: "choice", options: ["a", "b"] } as const;
  expect(complaintAbout(choice, "c", chinese.common)?.message).toBe('预期：a、b 之一；实际："c"');
});

test("a message that has only placeholders, and so no translation, gets Chinese punctuation", () => {
  const messages = Object.values(chinese.labs).flatMap((lab) => Object.values(lab.messages).flatMap(Object.values));
  expect(messages).toContain("{row}：{expected}");
  expect(messages.filter((text) => /^(?:\{\w+\}[:,] )+\{\w+\}$/.test(text))).toEqual([]);
});

test("a time is echoed with its Chinese unit, in which it can also be typed", () => {
  const cells = [{ id: "a", isRight: false, answered: "30.5 s", expected: "200 ms" }];
  const finding = { id: "x", passed: false, points: 0, maxPoints: 1, reason: "start", facts: {}, cells };
  const [{ answered, expected }] = sentenceOf("pod-creation/ten-broken-pods", finding, chinese).cells;
  expect([answered, expected]).toEqual(["30.5 秒", "200 毫秒"]);
  expect([quantityOf(answered, "s"), quantityOf(expected, "ms")]).toEqual([30.5, 200]);
});

test("a kind of probe is named in Chinese, in a failed check and in the event log", () => {
  const facts = { probe: "liveness", afterSeconds: 29, needsSeconds: 40 };
  const finding = { id: "survives-start", passed: false, points: 0, maxPoints: 1, reason: "survives-start", facts };
  expect(sentenceOf("probes/slow-starter", finding, chinese).observed).toContain("存活探针");
  const event = {
    messageId: "ProbeResultChanged",
    facts: { actor: "kubelet", object: "Pod a", probe: "readiness", result: "failure" },
  };
  const events = translation.catalogs["engine/cluster/text/en/events.json"];
  expect(formatEvent(event, events)).toMatch(/就绪探针.*失败/);
});

test("a quiz shows the translation of a fact that is a phrase, and its item keeps the English", () => {
  const shown = quizzes.flatMap(({ chapter, items }) =>
    items.flatMap(variantsOf).flatMap((item) => {
      const own = chinese.quizzes[chapter]![item.id]!;
      const { stem, options, explanations } = itemWordsFor(item, own);
      const phrases = Object.values(item.facts ?? {}).filter((fact) => own.phrases?.[fact] !== undefined);
      const text = JSON.stringify([stem, options, explanations]);
      return phrases.map((fact) => ({
        fact,
        isInEnglish: text.includes(`${fact}`) && !own.phrases![fact]!.includes(`${fact}`),
      }));
    }),
  );
  expect(shown.length).toBeGreaterThan(0);
  expect(shown.filter(({ isInEnglish }) => isInEnglish)).toEqual([]);
});

test("every option is accepted by its text in either language", () => {
  const refused = labs.flatMap(({ id, predictions }) =>
    predictions.flatMap((question) => {
      const labels = [words, chinese].map((own) => own.labs[id]!.predictions[question.id]?.options ?? {});
      const read = (text: string) => normalizedAnswers([question], { [question.id]: text }, () => labels)[question.id];
      const options = question.kind === "choice" ? question.options : [];
      return options
        .filter((option) => labels.some((own) => read(own[option] ?? option) !== option))
        .map((option) => `${id} ${option}`);
    }),
  );
  expect(refused).toEqual([]);
});

test("the incident of every cause differs only in its texts", () => {
  for (const { number: cause } of listCauses(dataFiles)) {
    const id = drawIncident(dataFiles, { seed: 3, level: 2, cause })!;
    expect(drawIncident(source, { seed: 3, level: 2, cause })).toBe(id);
    const english = generate(id, dataFiles);
    const translated = generate(id, source);
    expect(JSON.stringify(translated.lab)).toBe(JSON.stringify(english.lab));
    expect([HAN.test(english.words.task), HAN.test(translated.words.task)]).toEqual([false, true]);
  }
});

test("the task of every exam template differs only in its texts", () => {
  for (const file of templateFiles(dataFiles("exams"))) {
    const numbers = [file.number, readTemplate(dataFiles("exams"), file).version ?? 1, 7];
    const [english, translated] = [dataFiles, source].map((data) => examTask(taskId(numbers), numbers, data)!);
    expect(JSON.stringify(translated.lab)).toBe(JSON.stringify(english.lab));
    expect([HAN.test(english.words.task), HAN.test(translated.words.task)]).toEqual([false, true]);
  }
});

test("a seed draws the same paper, whose sheet, result and errors are translated", () => {
  const materials = { exams: translation.catalogs["docs/exam.json"].exams, source };
  const id = drawPaper({ exam: "ckad", seed: 5 }, materials);
  expect(id).toBe(drawPaper({ exam: "ckad", seed: 5 }, { exams: curricula.exams, source: dataFiles }));
  const paper = openPaper(id, materials);
  const { title, domains } = paperResult(paper, []);
  const texts = [title, domains[0].title, route(sheetOf(paper), undefined, "help", translation).text];
  const problems = [openPaper("paper/x", materials), generate("incident/x", source)].map(({ problem }) => problem);
  for (const text of [...texts, ...problems]) expect(text).toMatch(HAN);
});

test("the same steps name the Start over button in both languages, because the page then shows it", () => {
  const stepsWith = (label: RegExp, texts: typeof words): readonly string[] =>
    labs.flatMap(({ id }) =>
      Object.entries(texts.labs[id]!.messages).flatMap(([key, { next }]) => (label.test(next) ? `${id} ${key}` : [])),
    );
  expect(stepsWith(/重新开始/, chinese).toSorted()).toEqual(stepsWith(/start over/i, words).toSorted());
});
