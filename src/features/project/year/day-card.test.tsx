import { labOf, words } from "@workbook/labs";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { RECORDED_YEAR } from "../story/recorded-year.ts";
import { tellDays } from "../story/year-story.ts";
import { yearStoryText } from "../text/year-story.ts";
import { DayCard } from "./day-card.tsx";

const plan = labOf("project/git")!.stage!.year!;
const year = { plan, sides: RECORDED_YEAR, recorded: RECORDED_YEAR, words: words.labs["project/git"]!, yearStoryText };
const cards = tellDays(year).map((told, index) =>
  renderToStaticMarkup(<DayCard year={year} day={plan.days[index]!} told={told} share={1} />),
);
const cardOf = (id: string) => cards[plan.days.findIndex((day) => day.id === id)]!;
const shopsIn = (card: string) => card.match(/<svg class="year-street".*?<\/svg>/g) ?? [];

test("no day draws the same shop twice", () => {
  const twins = plan.days.filter(({ id }) => shopsIn(cardOf(id))[0] === shopsIn(cardOf(id))[1]);
  expect(twins.map(({ id }) => id)).toEqual([]);
  expect(shopsIn(cardOf("bad-release"))).toHaveLength(2);
});

test("one shop that stands for both tells the cost of each", () => {
  expect(cardOf("false-alarm")).toMatch(/\d+ visits with the old files, and .* with the new/);
});
