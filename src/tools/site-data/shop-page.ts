import { type Lab, stage, startOf } from "@workbook/labs";
import { browserViewOf } from "../../pictures/worker/browser/browser-view.ts";

export type ShopPage = Readonly<Record<"address" | "html", string>>;

/** What a customer sees once a stage's reference is applied. */
export function shopPageOf(lab: Lab): ShopPage {
  const { address, visit } = browserViewOf(stage(lab, lab.solution, startOf(lab)).world);
  if (visit?.page.kind !== "response" || visit.page.status !== 200)
    throw new Error(`the reference of ${lab.id} serves no page at ${address}`);
  return { address: visit.page.redirectedTo ?? `http://${address}/`, html: visit.page.body };
}
