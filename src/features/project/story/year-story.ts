// Tells a year in sentences, for the page and the command line alike. Only the book's project has named days and an owner.
import type { TextCatalog } from "@workbook/engine/text-catalog";
import type { LabWords, YearDay, YearMeasure } from "@workbook/labs";
import type english from "../text/en/year-story.json";
import {
  accountsOf,
  type ComparedYear,
  type DayAccount,
  excessOf,
  type Harm,
  ordersOf,
  stageFor,
} from "./year-account.ts";

export interface ToldYear extends ComparedYear {
  readonly words: Pick<LabWords, "story" | "checks">;
  readonly yearStoryText: TextCatalog<typeof english>;
}

export interface ToldDay {
  /** Set on the first day of a season. */
  readonly season: string | undefined;
  readonly name: string;
  /** What happened, and what it cost. */
  readonly text: string;
  /** The part of the text that explains a surprising result. */
  readonly remark: string | undefined;
  /** Why no files avoid this day's harm. */
  readonly reason: string | undefined;
  /** What the day cost each side. Empty if it cost nothing. */
  readonly costs: readonly string[];
  /** What a protection saved, or what is left to gain. */
  readonly lesson: string | undefined;
  /** A day is `ahead` if a stage that is still to be solved prepares for it. */
  readonly tone: "quiet" | "saved" | "harmed" | "behind" | "ahead";
}

export interface YearEnding {
  readonly balance: string;
  readonly unavoidable: readonly Pick<ToldDay, "name" | "text">[];
  readonly lastWord: string;
}

export type Season = "spring" | "summer" | "autumn" | "winter";

const SEASONS: readonly Season[] = ["spring", "summer", "autumn", "winter"];
const GRAVEST_FIRST: readonly YearMeasure[] = ["stored", "orders", "receipts", "visits", "report"];

/** The days that both sides have played. */
export function tellDays(year: ToldYear): readonly ToldDay[] {
  return accountsOf(year).map((account, index) => {
    const { day, before, after } = account;
    const lesson = lessonOf(year, account) ?? keptOn(year, account);
    const remark = remarkOn(year, account);
    const season = seasonOf(year, index);
    const costs = { before: amountOf(year, before), after: amountOf(year, after) };
    return {
      season: season === seasonOf(year, index - 1) ? undefined : shopText(year, `season.${season}`),
      name: nameOfDay(year, day),
      text: paragraph(year, [
        sceneOfDay(year, day),
        account.isPaged ? year.yearStoryText.paged() : undefined,
        compareCosts(year, costs),
        remark,
      ]),
      remark,
      reason: account.isUnavoidable && !account.isBehind ? shopText(year, `why.${day.id}`) : undefined,
      costs: [costs.before, costs.after],
      lesson,
      tone: toneOf(year, account, lesson),
    };
  });
}

function toneOf(year: ToldYear, account: DayAccount, lesson: string | undefined): ToldDay["tone"] {
  if (!hasReached(year, account)) return "ahead";
  if (account.isBehind) return "behind";
  if (lesson !== undefined) return "saved";
  return account.after.size > 0 ? "harmed" : "quiet";
}

/** A teacher's year has no seasons. */
export function seasonOf({ plan, recorded }: ComparedYear, day: number): Season | undefined {
  return recorded && SEASONS[Math.floor((day * SEASONS.length) / plan.days.length)];
}

export function nameOfDay(year: ToldYear, day: YearDay): string {
  return shopText(year, `name.${day.id}`) ?? year.yearStoryText.day({ number: year.plan.days.indexOf(day) + 1 });
}

/** A teacher's day is told by its faults, or else by its check. */
export function sceneOfDay(year: ToldYear, { id, events, check }: YearDay): string {
  const { words, yearStoryText } = year;
  const told = events.flatMap((event) => words.story[event.told] ?? []);
  const text = told.length > 0 ? listOf(year, told) : (words.checks[check]?.title ?? check);
  return shopText(year, `scene.${id}`) ?? yearStoryText.happened({ text });
}

export function compareCosts(
  { yearStoryText }: ToldYear,
  { before, after }: Record<"before" | "after", string>,
): string {
  if (before === after) return before === "" ? yearStoryText.costNone() : yearStoryText.costSame({ before });
  if (after === "") return yearStoryText.costBefore({ before });
  return before === "" ? yearStoryText.costAfter({ after }) : yearStoryText.costBoth({ before, after });
}

/** Explains a result that would mislead: a fault that cannot reach early files, or a protection that has a price. */
function remarkOn(year: ToldYear, account: DayAccount): string | undefined {
  const { day, before, after, reference, isBehind } = account;
  const isSpared = before.size === 0 && year.sides.some(({ stage }) => stage < day.stage);
  const hasPrice = !isBehind && [...excessOf(after, before).keys()].some((measure) => reference.has(measure));
  const price = hasPrice && hasReached(year, day) ? shopText(year, `price.${day.id}`) : undefined;
  return price ?? (isSpared ? shopText(year, `spared.${day.id}`) : undefined);
}

/** Some faults threaten only a shop with its own database, so the comparison cannot show what protects it. */
function keptOn(year: ToldYear, { day, after }: DayAccount): string | undefined {
  const hasKept = hasReached(year, day) && !after.has("stored") && !after.has("orders");
  return hasKept ? shopText(year, `kept.${day.id}`) : undefined;
}

function lessonOf(year: ToldYear, account: DayAccount): string | undefined {
  const { day, stage, saved, after, reference, isBehind } = account;
  const { yearStoryText } = year;
  if (after.size > 0 && !hasReached(year, account)) return yearStoryText.notYet({ stage });
  if (isBehind) {
    const excess = [...excessOf(after, reference)].filter(([measure]) => stageFor(day, measure) <= stage);
    return yearStoryText.behind({ amount: amountOf(year, new Map(excess)), stage });
  }
  const protection = shopText(year, `protection.${day.id}`);
  if (protection === undefined || saved.size === 0) return undefined;
  const facts = { protection, amount: amountOf(year, saved), stage: day.stage };
  return after.size === 0 ? yearStoryText.savedAll(facts) : yearStoryText.saved(facts);
}

function hasReached(year: ToldYear, { stage }: YearDay | DayAccount): boolean {
  return solvedStageOf(year) >= stage;
}

/** The last stage that the later files have solved. */
export function solvedStageOf({ sides: [, later] }: ComparedYear): number {
  if (later === undefined) return 0;
  return later.isUnsolved === true ? later.stage - 1 : later.stage;
}

/** Only the learner's own finished shop has an ending, once its year is over. */
export function tellEnding(year: ToldYear): YearEnding | undefined {
  const { plan, sides, recorded, yearStoryText } = year;
  const accounts = accountsOf(year);
  if (recorded === undefined || accounts.length < plan.days.length) return undefined;
  if (sides[1]?.source !== "own" || solvedStageOf(year) < recorded[1].stage) return undefined;
  const { placed, kept } = ordersOf(plan, sides[1]);
  const yardstick = yearStoryText.yardstick({ count: ordersOf(plan, recorded[1]).kept });
  return {
    balance: paragraph(year, [
      yearStoryText.balance({ placed, before: ordersOf(plan, sides[0]).kept, after: kept }),
      yardstick,
    ]),
    unavoidable: accounts
      .filter(({ isUnavoidable }) => isUnavoidable)
      .map(({ day, reference }) => ({
        name: yearStoryText.remaining({ name: nameOfDay(year, day), amount: amountOf(year, reference) }),
        text: shopText(year, `why.${day.id}`) ?? "",
      })),
    lastWord: lastWordOf(year, accounts),
  };
}

function lastWordOf(year: ToldYear, accounts: readonly DayAccount[]): string {
  const { plan, sides, yearStoryText } = year;
  const { kept, lost } = ordersOf(plan, sides[1]);
  const gain = kept - ordersOf(plan, sides[0]).kept;
  const behind = accounts.filter(({ isBehind }) => isBehind);
  const [worst] = behind.toSorted(byGravity);
  if (lost > 0) return yearStoryText.ownerLost({ count: lost });
  if (kept === 0) return yearStoryText.ownerClosed();
  if (worst === undefined) return gain > 0 ? yearStoryText.ownerBest({ count: gain }) : yearStoryText.ownerSteady();
  const name = nameOfDay(year, worst.day);
  if (gain <= 0) return yearStoryText.ownerNoBetter({ name });
  return yearStoryText[behind.length <= 2 ? "ownerNearly" : "ownerBetter"]({ count: gain, name });
}

function byGravity(one: DayAccount, other: DayAccount): number {
  const excess = ({ after, reference }: DayAccount, measure: YearMeasure): number =>
    excessOf(after, reference).get(measure) ?? 0;
  return GRAVEST_FIRST.map((measure) => excess(other, measure) - excess(one, measure)).find((gap) => gap !== 0) ?? 0;
}

function shopText({ recorded, yearStoryText }: ToldYear, id: string): string | undefined {
  return recorded !== undefined && id in yearStoryText ? yearStoryText[id as keyof typeof english]() : undefined;
}

function amountOf(year: ToldYear, harm: Harm): string {
  const amounts = GRAVEST_FIRST.filter((measure) => harm.has(measure)).map((measure) =>
    year.yearStoryText[`amount.${measure}`]({ count: harm.get(measure) ?? 0 }),
  );
  return listOf(year, amounts);
}

function listOf({ yearStoryText }: ToldYear, [first = "", ...rest]: readonly string[]): string {
  return rest.reduce(
    (one, other, index) => yearStoryText[index < rest.length - 1 ? "comma" : "and"]({ one, other }),
    first,
  );
}

function paragraph({ yearStoryText }: ToldYear, sentences: readonly (string | undefined)[]): string {
  return sentences
    .filter((sentence) => sentence !== undefined)
    .reduce((one, other) => yearStoryText.sentences({ one, other }));
}
