import type { Application } from "../application.ts";
import type { MeasureId } from "../shape.ts";
import type { Measure } from "./measure.ts";
import { receipts } from "./receipts.ts";
import { reports } from "./reports.ts";
import { requests } from "./requests.ts";
import { writes } from "./writes.ts";

const MEASURES: Readonly<Record<MeasureId, Measure>> = { requests, receipts, reports, writes };

export function measureOf({ shape }: Application): Measure {
  return MEASURES[shape.measure];
}
