// The options of the drawing of the tea shop.
import { choice, flag, integer, mapping } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";
import { count, limit, upTo } from "./fields.ts";

const PARTS = ["web", "api", "database", "queue", "worker", "report"] as const;

export interface ShopOptions {
  readonly parts: readonly (typeof PARTS)[number][];
  readonly public?: boolean;
  readonly flux?: boolean;
  readonly limits?: {
    readonly failedVisits?: number;
    readonly drainSeconds?: number;
    readonly receiptSeconds?: number;
    readonly reportSeconds?: number;
    readonly pageSeconds?: number;
    readonly memoryMi?: number;
  };
}

export const shopFormat: PictureFormat<ShopOptions> = {
  description: "The parts of the tea shop, and how it fares on a bad day.",
  required: ["parts"],
  fields: {
    parts: upTo(PARTS.length, "The parts that it must have.", choice("A part.", PARTS)),
    public: flag("The Service web must serve the page at an external address."),
    flux: flag("Flux must deliver the repository shop to the namespaces default and staging."),
    limits: mapping("What the task allows. Apart from the visits, a measure without a limit is not drawn.", [], {
      failedVisits: count("How many visits may fail. Defaults to 0."),
      drainSeconds: limit("How long a deleted Pod of web or api still gets requests."),
      receiptSeconds: limit("The longest time from an order to its receipt."),
      reportSeconds: limit("The longest time between two reports, and the longest run of one."),
      pageSeconds: limit("An outage of this length must page the owner, and a shorter one must not."),
      memoryMi: integer("The most memory that a container may use, in mebibytes.", 1, 100_000),
    }),
  },
};
