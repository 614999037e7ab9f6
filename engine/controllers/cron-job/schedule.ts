// When a schedule is due next. After github.com/robfig/cron/v3 spec.go; for time zones see zone.ts.
import type { Schedule } from "../../formats/cron.ts";
import { civilOf } from "../../formats/time.ts";
import { nextTurn, offsetMillisAt, type Zone } from "./zone.ts";

const DAY_MILLIS = 86_400_000;

/** A search for the next time ends after five years: the schedule never comes. Source: spec.go Next. */
const DAYS_MAX = 5 * 366;

/**
 * The first time after `date` (milliseconds since 1970), or undefined. Where clocks are put forward, what was due in the hour that they leave out is not due on that day;
 * where they are put back, it is due twice. Source: spec.go Next.
 */
export function nextTime(schedule: Schedule, date: number, zone: Zone): number | undefined {
  if (schedule.kind === "every") return Math.floor(date / 1000) * 1000 + schedule.millis;
  let after = date;
  while (true) {
    const turn = nextTurn(zone, after);
    const offset = offsetMillisAt(zone, after);
    const local = nextLocalTime(schedule, after === date ? date + offset : after + offset - 1);
    if (local === undefined || local - offset < turn) return local === undefined ? undefined : local - offset;
    after = turn;
  }
}

/** The first time after `date`, both as a clock shows them. */
function nextLocalTime(schedule: Calendar, date: number): number | undefined {
  const next = (Math.floor(date / 60_000) + 1) * 60_000;
  let dayStart = Math.floor(next / DAY_MILLIS) * DAY_MILLIS;
  let from = next - dayStart;
  for (let count = 0; count < DAYS_MAX; count++) {
    if (fitsDay(schedule, dayStart)) {
      const minute = firstMinute(schedule, from / 60_000);
      if (minute !== undefined) return dayStart + minute * 60_000;
    }
    dayStart += DAY_MILLIS;
    from = 0;
  }
  return undefined;
}

type Calendar = Extract<Schedule, { readonly kind: "calendar" }>;

function fitsDay(schedule: Calendar, dayStart: number): boolean {
  const { month, day } = civilOf(dayStart);
  if (!schedule.months.has(month)) return false;
  const weekday = (((Math.floor(dayStart / DAY_MILLIS) + 4) % 7) + 7) % 7;
  const hasDay = schedule.days.has(day);
  const hasWeekday = schedule.weekdays.has(weekday);
  return schedule.isAnyDay || schedule.isAnyWeekday ? hasDay && hasWeekday : hasDay || hasWeekday;
}

function firstMinute(schedule: Calendar, from: number): number | undefined {
  for (let hour = Math.floor(from / 60); hour < 24; hour++) {
    if (!schedule.hours.has(hour)) continue;
    for (let minute = hour * 60 === from - (from % 60) ? from % 60 : 0; minute < 60; minute++) {
      if (schedule.minutes.has(minute)) return hour * 60 + minute;
    }
  }
  return undefined;
}
