// The tests of kept-work.e2e.ts that are tagged @ci, and Back after a change of language, in Firefox and WebKit.
// Needs Debian's firefox-esr, webkit2gtk-driver, xvfb and xauth, and a build with both languages.
import { expect, test } from "@playwright/test";
import { labOf } from "@workbook/labs";
import { answersOf } from "../../src/cards/lab-cards.ts";
import { noProgress } from "../../src/runtime/storage/progress.ts";
import { controlsOf } from "./support/browser-controls.ts";
import { type Browser, withFirefox, withWebKit } from "./support/other-browsers.ts";
import { exportOfQuiz, QUIZ, TERMINATION } from "./support/termination-quiz.ts";

const EDITOR = "[data-bench] .wb-text";
const SOLVED = '.lab-guide[data-solved="true"]';
const CONTINUE = ".standing .button-main";
const ANSWER = ".chapter-question";

/** What a learner does, in the words of the site. */
function learnerIn(browser: Browser) {
  const { goto, evaluate } = browser;
  const controls = controlsOf(browser);
  const { find, poll, waitFor, expectText, click, type, chooseFile } = controls;
  const waitForGrade = () => waitFor('.lab-caption[data-digest][data-grading="false"][data-outdated="false"]');
  const openLab = async (address: string): Promise<void> => {
    await goto(address);
    await waitFor("[data-bench] [data-ready]");
  };
  /** Clicks a button that saves a file or copies a text. Neither driver can read those, so the page hands the text over. */
  const textFrom = async (button: string): Promise<string> => {
    await evaluate(`void (
      (navigator.clipboard.writeText = async (text) => (window.handedOver = text)),
      (URL.createObjectURL = (blob) => (blob.text().then((text) => (window.handedOver = text)), "#")),
      (HTMLAnchorElement.prototype.click = () => {}))`);
    await click("button", button);
    await poll("typeof handedOver").toBe("string");
    return String(await evaluate("handedOver"));
  };
  const importText = async (text: string): Promise<void> => {
    await goto("/progress/");
    await chooseFile(text);
    await expectText("#backups", "Imported.");
  };
  const deleteAll = async (): Promise<void> => {
    await goto("/progress/");
    await click("button", "Delete all");
    await click("dialog.confirm .button-main");
    await poll(`localStorage.getItem("workbook.record") === null`).toBe(true);
  };
  return {
    ...browser,
    ...controls,
    waitForGrade,
    openLab,
    importText,
    deleteAll,
    exportText: async (): Promise<string> => {
      await goto("/progress/");
      return textFrom("Export");
    },
    reload: async (): Promise<void> => {
      await evaluate("void ((window.isOld = true), location.reload())");
      await poll("window.isOld === true").toBe(false);
    },
    /** Types at the end of the lab's file. */
    append: async (text: string): Promise<void> => {
      await waitFor("[data-bench] [data-ready]");
      await evaluate(`((area) => (area.focus(), area.setSelectionRange(1e6, 1e6)))(${find(EDITOR)})`);
      await type(text);
      await poll(`localStorage.getItem("workbook.record")`).toContain(text);
    },
    /** A classmate has solved the lab, and leaves nothing in this browser. */
    linkToSolved: async (id: string): Promise<string> => {
      const { version, solution } = labOf(id)!;
      const score = { passed: false, points: 0, maxPoints: 0, attempts: 0, hints: 0, savedAt: 1 };
      const work = { ...score, version, files: solution.files, answers: answersOf(solution.answers) };
      await importText(JSON.stringify({ ...noProgress, labs: { [id]: work } }));
      await openLab(`/embed/?lab=${id}`);
      await waitFor(SOLVED);
      await click(".studio-menu > button");
      const { href, origin } = new URL(await textFrom("Copy a link to this moment"));
      await deleteAll();
      return href.slice(origin.length);
    },
    answerChoice: async (item: (typeof QUIZ)[number], isRight: boolean): Promise<void> => {
      const form = `[role=dialog] [data-current] [data-item="${item.id}"]:not(.quiz-served)`;
      const options = item.options.filter((option) => option.isRight === isRight);
      for (const { id } of item.kind === "multiple" ? options : options.slice(0, 1))
        await click(`${form} label:has(input[value="${id}"])`);
      await click(`${form} .quiz-bar .button-main`);
      await waitFor(`${form} .quiz-bar[data-verdict="${isRight ? "good" : "bad"}"]`);
    },
  };
}

type Learner = ReturnType<typeof learnerIn>;

async function followLinkAfterOwnWork(learner: Learner, id: string): Promise<void> {
  const { find, poll, waitFor, click, evaluate } = learner;
  const { path, text } = labOf(id)!.files.find(({ isEditable }) => isEditable)!;
  const link = await learner.linkToSolved(id);
  await learner.openLab(`/embed/?lab=${id}`);
  await learner.append("# mine");
  for (const leave of [() => click("button", "Open my own work"), () => evaluate("history.back()")]) {
    await learner.waitForGrade();
    await learner.goto(link);
    await waitFor(SOLVED);
    await leave();
    await poll(`${find(EDITOR)}?.value`).toBe(`${text}# mine`);
  }
  await learner.waitForGrade();
  const work = JSON.parse(await learner.exportText()).labs[id];
  expect(work).toMatchObject({ passed: false, files: { [path]: `${text}# mine` } });
  expect(work.best?.passed).not.toBe(true);
}

async function followLinkWithAnswers(learner: Learner): Promise<void> {
  const id = "probes/slow-starter";
  await learner.openLab(await learner.linkToSolved(id));
  await learner.expectText("[data-bench] .lab-guide", "9 of 9 points");
  const { labs, clusters } = JSON.parse(await learner.exportText());
  expect([labs, clusters]).toEqual([{}, []]);
}

async function importMistake(learner: Learner): Promise<void> {
  await learner.goto(`${TERMINATION}#quiz-${QUIZ[0].id}`);
  await learner.answerChoice(QUIZ[0], false);
  const withMistake = await learner.exportText();
  await learner.deleteAll();
  for (const text of [exportOfQuiz(0), withMistake]) await learner.importText(text);
  await learner.goto(`${TERMINATION}#quiz`);
  await learner.expectText(".quiz-score strong", `${QUIZ.length} of ${QUIZ.length}`);
}

async function correctTicks(learner: Learner): Promise<void> {
  const { goto, reload, evaluate, find, click, poll, expectText } = learner;
  const openAnswer = async (): Promise<void> => {
    await learner.waitFor('html[data-has-hydrated="true"]');
    if ((await evaluate(`${find(`${ANSWER} details`)}.open`)) === false) await click(`${ANSWER} summary`);
    await learner.waitFor(`${ANSWER} input:enabled`);
  };
  const tick = (number: number) => click(`${ANSWER} li:nth-of-type(${number}) input`);
  await goto(`${TERMINATION}#summary`);
  await openAnswer();
  for (const number of [1, 2]) await tick(number);
  await click(`${ANSWER} li:nth-of-type(3) a`, "Read");
  await goto(`${TERMINATION}#summary`);
  await reload();
  await openAnswer();
  await poll(`document.querySelectorAll("${ANSWER} input:checked").length`).toBe(2);
  for (const number of [3, 4]) await tick(number);
  await click(`${ANSWER} button`, "Add 2 missed points");
  await reload();
  await openAnswer();
  await expectText(ANSWER, "2 points will come back in your review.");
  await tick(5);
  await expectText(ANSWER, "1 point will come back in your review.");
  const exported = await learner.exportText();
  await learner.deleteAll();
  await learner.importText(exported);
  await expectText("[data-due]", "Review (1 due)");
}

async function movePlace(learner: Learner): Promise<void> {
  const address = `${TERMINATION}?lab=termination/slow-proxy`;
  await learner.openLab(address);
  const exported = await learner.exportText();
  await learner.deleteAll();
  await learner.expectText(CONTINUE, "Start reading");
  await learner.importText(exported);
  await learner.waitFor(`${CONTINUE}[href="${address}"]`);
}

async function continueQuiz(learner: Learner): Promise<void> {
  const { goto, click, waitFor, expectText } = learner;
  await goto(`${TERMINATION}#quiz-${QUIZ[0].id}`);
  for (const [index, item] of QUIZ.slice(0, 2).entries()) {
    await learner.answerChoice(item, true);
    if (index === 1) await click(".quiz-close");
    await goto("/progress/");
    await click(CONTINUE, "Continue");
    await waitFor(`[role=dialog] [data-current] [data-item="${QUIZ[index + 1].id}"]`);
  }
  const row = 'li[data-chapter="termination"]';
  await goto("/progress/");
  await expectText(row, `${QUIZ.length - 2} quiz questions left`);
  await learner.importText(exportOfQuiz(6));
  await waitFor(`${row} a`, "Review 4 missed questions");
}

async function goBackAfterChangeOfLanguage(learner: Learner): Promise<void> {
  const { evaluate, find, poll, append } = learner;
  const id = "probes/slow-starter";
  const { path, text } = labOf(id)!.files.find(({ isEditable }) => isEditable)!;
  await learner.openLab(`/probes/?lab=${id}`);
  await append("# first");
  await evaluate(`void ((window.isFirstPage = true), location.assign("/zh-Hans/probes/?lab=${id}"))`);
  await learner.waitFor('html[lang="zh-Hans"] [data-bench] [data-ready]');
  await append(" second");
  await evaluate("history.back()");
  await learner.waitFor('html[lang^="en"] [data-bench] [data-ready]');
  const description = (await evaluate("window.isFirstPage === true")) === true ? "restored" : "loaded again";
  test.info().annotations.push({ type: "After Back, the page was", description });
  await poll(`${find(EDITOR)}?.value`).toBe(`${text}# first second`);
  await append(" third");
  expect(JSON.parse(await learner.exportText()).labs[id].files[path]).toBe(`${text}# first second third`);
}

const SCENARIOS: Readonly<Record<string, (learner: Learner) => Promise<void>>> = {
  "a link to a solved first level changes nothing of one's own attempt": (learner) =>
    followLinkAfterOwnWork(learner, "termination/save-the-requests"),
  "a link to a solved later level changes nothing of one's own attempt": (learner) =>
    followLinkAfterOwnWork(learner, "termination/slow-proxy"),
  "a link to a lab brings the sender's answers, and stores none of them": followLinkWithAnswers,
  "a mistake from another browser lowers no score": importMistake,
  "ticks outlast a link and a reload, and can be corrected after they were saved": correctTicks,
  "the reader's place travels with the export, and goes with Delete": movePlace,
  "Continue returns to a quiz's open question, and Progress says what the quiz still needs": continueQuiz,
  "Back after a change of language keeps the newer work": goBackAfterChangeOfLanguage,
};

for (const [name, scenario] of Object.entries(SCENARIOS)) {
  const play = async (browser: Browser): Promise<void> => {
    await browser.goto("/progress/");
    await browser.evaluate(`localStorage.setItem("workbook.preference.editor", "plain")`);
    await scenario(learnerIn(browser));
  };
  test(`in Firefox, ${name}`, { tag: "@walk" }, ({ baseURL }, info) =>
    withFirefox(String(baseURL), info.outputPath("profile"), play),
  );
  test(`in WebKit, ${name}`, { tag: "@walk" }, ({ baseURL }) => withWebKit(String(baseURL), play));
}
