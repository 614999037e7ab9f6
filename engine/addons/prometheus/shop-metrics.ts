// The metrics that the tea shop's programs have besides those of their requests.
import type { Metric } from "./metric.ts";

const NAMES = ["shop_orders_total", "shop_orders_read_back_total", "shop_receipts_sent_total", "shop_receipts_waiting"];

export const shopMetrics: readonly Metric[] = NAMES.map((name) => ({
  name,
  rowsOf: ({ targets }) =>
    targets.flatMap(({ isUp, labels, own }) => {
      const value = own?.[name];
      return isUp && value !== undefined ? [{ labels, value }] : [];
    }),
}));
