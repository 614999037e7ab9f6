// The table of orders.
import { log } from "./log.js";
import { postgres } from "./postgres.js";
import { release } from "./releases.js";

const UNDEFINED_TABLE = "42P01";
/** Despite IF NOT EXISTS, PostgreSQL reports a duplicate key, table or type if two clients create a table at once. */
const CREATED_MEANWHILE = new Set(["23505", "42P07", "42710"]);

/** Runs a statement on the table, and first creates the table if it is missing. */
export async function queryOrders(sql, values) {
  try {
    return await postgres(sql, values);
  } catch (error) {
    if (error.code !== UNDEFINED_TABLE) throw error;
  }
  const columns = `reference text PRIMARY KEY, tea text, quantity integer${release.hasGifts ? ", gift text" : ""}`;
  await postgres(`CREATE TABLE IF NOT EXISTS orders (${columns})`).catch((error) => {
    if (!CREATED_MEANWHILE.has(error.code)) throw error;
  });
  log("WARN", "the table orders was missing, and is now empty");
  return postgres(sql, values);
}
