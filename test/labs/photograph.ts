// `npm run pictures -- [LAB[:CASE,…] | CHAPTER]… [--share=0.5] [--large] [--again] [--language=zh-Hans]`: draws labs at their start, after wrong answers from their
// cases.yaml, and solved, in every language, and fails if the check of geometry or axe finds a fault, or if a wrong answer's
// first failure or next step is out of view at 1280 × 720. It needs no built site.
// Without arguments, it checks every lab. The labs that are named or have a fault are written to test-results/pictures.
// `--large` leaves out the two small sizes. `--again` keeps the data of earlier runs, which is much faster while only a component changes.
import { type Browser, chromium, type Page } from "@playwright/test";
import { type Lab, labOf, labs, type Words, wordsFrom } from "@workbook/labs";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { translationOf } from "../../src/lab-files/translation.ts";
import { findChromium } from "../../src/tools/install/chromium.ts";
import { main, PlainError } from "../../src/tools/run.ts";
import { answersOf, benchCard } from "../../src/cards/lab-cards.ts";
import { languages } from "../../src/translations/languages.ts";
import { DIRECTORY, writePage } from "./photograph-bundle.ts";
import { faultsOn, loadChecks, shortenedTextsOn } from "./photograph-faults.ts";
import type { Photograph } from "./photograph-page.tsx";
import { gapsIn, photographsOf } from "./photograph-scenes.ts";

await main(async () => {
  const options = {
    share: { type: "string", default: "1" },
    large: { type: "boolean" },
    again: { type: "boolean" },
    language: { type: "string" },
  } as const;
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const known = ["en", ...languages()];
  const wanted = known.filter((language) => language === (values.language ?? language));
  if (wanted.length === 0) throw new PlainError(`The languages are ${known.join(", ")}.`);
  const named = (positionals.length > 0 ? positionals : [""]).flatMap((one) => (one.includes("/") ? one : labsIn(one)));
  const faulty = new Set<string>();
  const executablePath = findChromium();
  const browser = await chromium.launch({
    ...(executablePath && { executablePath }),
    args: ["--no-sandbox", "--disable-gpu"],
  });
  try {
    const pages = await Promise.all(
      wanted.map(async (language) => [language, await openPage(browser, language)] as const),
    );
    const workspaces = await Promise.all(wanted.map((language) => openWorkspace(browser, language)));
    const check = async (argument: string): Promise<boolean> => {
      const simulated = simulate(argument, values);
      const { lab, file, photographs } = simulated;
      const scenes = typeof lab.picture === "object" ? photographs.map(summaryOf).join(", ") : "no picture";
      const gaps = gapsIn(lab, photographs);
      console.log([`${lab.id}: ${scenes}`, ...gaps].join("\n  "));
      const hasFault = await showsFault(pages, photographs, {
        boxCount: values.large ? 1 : 3,
        share: Number(values.share),
        isKept: positionals.includes(argument),
        file,
      });
      const isHidden = await hidesFailure(workspaces, simulated);
      return gaps.length === 0 && !hasFault && !isHidden;
    };
    for (const argument of named) {
      const hasPassed = await check(argument).catch((error: unknown) => {
        console.log(`${argument}:`, error instanceof PlainError ? error.message : error);
        return false;
      });
      if (!hasPassed) faulty.add(argument);
    }
  } finally {
    await browser.close();
  }
  const summary = `${faulty.size} of ${named.length} labs have a fault in ${wanted.join(" or ")}. The pictures are in ${DIRECTORY}.`;
  if (faulty.size > 0) throw new PlainError(summary);
  console.log(summary);
});

interface Simulated {
  readonly lab: Lab;
  /** Without an extension. */
  readonly file: string;
  readonly photographs: readonly Photograph[];
}

function simulate(argument: string, { again }: { readonly again?: boolean }): Simulated {
  const [id = "", names] = argument.split(":");
  const lab = labOf(id);
  if (lab === undefined) throw new PlainError("There is no such lab.");
  const file = join(DIRECTORY, id.replace("/", "."));
  if (!again || !existsSync(`${file}.json`))
    writeFileSync(`${file}.json`, JSON.stringify(photographsOf(lab, names?.split(","))));
  return { lab, file, photographs: JSON.parse(readFileSync(`${file}.json`, "utf8")) as readonly Photograph[] };
}

interface Look {
  readonly boxCount: number;
  readonly share: number;
  /** Whether the image is written even without a fault. */
  readonly isKept: boolean;
  readonly file: string;
}

async function showsFault(
  pages: readonly (readonly [language: string, page: Page])[],
  photographs: readonly Photograph[],
  { boxCount, share, isKept, file }: Look,
): Promise<boolean> {
  if (photographs.every(({ drawing }) => drawing === undefined)) return false;
  let hasFault = false;
  for (const [language, page] of pages) {
    await show(page, photographs, boxCount, share);
    const faults = await faultsOn(page);
    for (const line of [...faults, ...(await shortenedTextsOn(page))]) console.log(`  ${language} ${line}`);
    hasFault ||= faults.length > 0;
    const path = language === "en" ? `${file}.png` : `${file}.${language}.png`;
    if (isKept || faults.length > 0) await page.locator("main > div").screenshot({ path });
  }
  return hasFault;
}

interface Workspace {
  readonly page: Page;
  readonly words: Words;
}

async function openWorkspace(browser: Browser, language: string): Promise<Workspace> {
  const words = wordsFrom(translationOf(language));
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });
  page.on("pageerror", (error) => console.error(error));
  await page.goto(await writePage("failure-page", words));
  return { page, words };
}

async function hidesFailure(workspaces: readonly Workspace[], { lab, file, photographs }: Simulated): Promise<boolean> {
  const faults: string[] = [];
  for (const { page, words } of workspaces) {
    const card = benchCard(lab, words, 0, labs);
    for (const { title, submission, report } of photographs) {
      if (submission === undefined) continue;
      const given = JSON.stringify([card, { ...submission, answers: answersOf(submission.answers) }, report]);
      const parts = await page.evaluate<readonly string[]>(`partsOutOfView(...${given})`);
      faults.push(...parts.map((part) => `  ${words.language} ${title}: ${part}`));
      if (parts.length > 0) await page.screenshot({ path: `${file}.failure.${words.language}.png` });
    }
  }
  for (const fault of faults) console.log(fault);
  return faults.length > 0;
}

/** The labs of a chapter, or of all. Those with a picture come first, because they have most of the faults. */
function labsIn(chapter: string): readonly string[] {
  const rankOf = ({ picture, stage }: Lab): number => (picture === undefined ? 2 : Number(stage !== undefined));
  const ids = labs.toSorted((one, other) => rankOf(one) - rankOf(other)).map(({ id }) => id);
  const found = ids.filter((id) => chapter === "" || id.startsWith(`${chapter}/`));
  if (found.length === 0) throw new PlainError(`No chapter ${chapter} has a lab to draw.`);
  return found;
}

async function openPage(browser: Browser, language: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 2600, height: 900 }, reducedMotion: "reduce" });
  page.on("console", (message) => message.type() === "error" && console.error(message.text()));
  page.on("pageerror", (error) => console.error(error));
  await page.goto(await writePage("page", wordsFrom(translationOf(language))));
  await loadChecks(page);
  return page;
}

async function show(page: Page, photographs: readonly Photograph[], boxCount: number, share: number): Promise<void> {
  await page.evaluate(`show(${JSON.stringify(photographs)}, ${boxCount}, ${share})`);
  const count = boxCount * photographs.filter(({ drawing }) => drawing !== undefined).length;
  await page.waitForFunction(`document.querySelectorAll('.lab-picture:not(:empty)').length === ${count}`, undefined, {
    polling: 50,
  });
  await page.evaluate("document.fonts.ready.then(() => new Promise((done) => setTimeout(done, 100)))");
}

function summaryOf({ title, drawing }: Photograph): string {
  if (drawing === undefined) return `${title} is NOT DRAWN`;
  return `${title} ${drawing.showsTrouble ? "shows trouble" : "is well"}`;
}
