// The schemas of the tea shop's customers and of the condition on its health.
import type { Schema } from "./json-schema.ts";
import { exactlyOne, flag, integer, list, mapping, matching, name, text, texts } from "./schema-parts.ts";

const seconds = (description: string): Schema => integer(description, 1, 1_000_000);
const atMost = (what: string): Schema => integer(`How many ${what}. Defaults to 0.`, 0, 1_000_000);

export const customers: Schema = list(
  "Customers who order from the tea shop.",
  exactlyOne(
    ["service", "address"],
    mapping("A stream of orders.", ["name"], {
      name: name("The orders have the references NAME-1, NAME-2 and so on."),
      service: name("The Service of web, which they call from a node."),
      node: name("With service: that node. Defaults to the first."),
      address: matching("The address of a load balancer.", "^\\d+(\\.\\d+){3}$", "203.0.113.10"),
      namespace: name("The shop's namespace. Defaults to default."),
      port: integer("Defaults to 80, or to 443 with https.", 1, 65_535),
      host: text("The host name in their requests."),
      https: flag("Whether they use HTTPS. They accept any certificate."),
      atSeconds: integer("When they begin. Defaults to the start of the run.", 0, 7200),
      everySeconds: seconds("The time between two orders. Defaults to 10."),
      orders: integer("How many orders they place. Defaults to no limit.", 1, 5000),
      quantity: integer("The packets of tea in each order. Defaults to 1.", 1, 10),
    }),
  ),
);

export const shopLimits: Schema = mapping("The tea shop's measures of health that must hold.", [], {
  requests: mapping("The customers' orders succeed.", [], { maxFailed: atMost("may fail") }),
  orders: mapping("Accepted orders are in the database.", [], { maxLost: atMost("may be missing") }),
  receipts: mapping("Each receipt is sent once and soon.", ["maxSeconds"], {
    maxSeconds: seconds("The longest time from an order to its receipt."),
    maxLost: atMost("may be lost"),
    maxRepeated: atMost("may be sent again"),
  }),
  report: mapping("The last report is fresh.", ["maxSeconds"], {
    maxSeconds: seconds("Its greatest age."),
    url: text("Only a report that was sent to this REPORT_URL counts."),
  }),
  lastSeconds: seconds("Only the orders of this last period count."),
});

export const yearLimits: Schema = mapping("In a stage: the settings of the project's year.", [], {
  receiptSeconds: seconds("Measures the receipts, which are late after this time."),
  reportSeconds: seconds("Measures the last report, which is overdue at this age."),
  setUp: texts("Commands that run after the set-up of the stage that the files were written for."),
});
