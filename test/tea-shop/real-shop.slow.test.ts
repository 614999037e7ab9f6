// What only real servers can show: requests at the same time, and the reference's backup and restore.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { top } from "../structure/tree.ts";
import { HAS_SERVERS, withRealStand } from "./real-stand.ts";
import { PASSWORDS } from "./stand.ts";

/** The script of a file's last manifest, as a line for a shell. */
function scriptOf(file: string): string {
  const text = readFileSync(`${top}/labs/chapters/project/database/solution/${file}`, "utf8");
  const { spec } = parseAllDocuments(text).at(-1)!.toJS();
  const [script] = (spec.jobTemplate?.spec ?? spec).template.spec.containers[0].args;
  return `set -e; mkdir -p backups; ${script.replaceAll("/backups", "backups")}`;
}

test.skipIf(!HAS_SERVERS)(
  "a rush of orders outlasts a dropped table and a late backup",
  { timeout: 240_000, retry: 1 },
  () =>
    withRealStand(async ({ start, until, request, client, addresses }) => {
      const settings = {
        DATABASE_HOST: addresses.get("database")!,
        DATABASE_PASSWORD: PASSWORDS.database,
        REDIS_HOST: addresses.get("redis")!,
        REDIS_PASSWORD: PASSWORDS.redis,
        START_SECONDS: "0",
      };
      await start("api", "api", settings);
      await until("api", "listening");
      const atOnce = (length: number, path: string, body?: string) =>
        Promise.all(Array.from({ length }, async () => request("api", path, body)));
      const orders = await atOnce(30, "/orders", "tea=sencha");
      expect.soft(orders.filter((response) => !response.startsWith("201"))).toEqual([]);
      expect(client("database", scriptOf("deploy/backup.yaml"))).toMatch(/^shop-\d{8}-\d{6}\.sql\n$/);
      for (let round = 0; round < 6; round++) {
        client("database", "psql -c 'DROP TABLE orders'");
        expect.soft((await atOnce(4, "/internal/resend", "")).join()).not.toContain("500");
      }
      expect(client("database", scriptOf("deploy/backup.yaml"))).toContain("no orders");
      client("database", scriptOf("restore/job.yaml"));
      expect(await request("api", "/status")).toContain('"orders":30');
    }),
);

test.skipIf(!HAS_SERVERS)("visits that wait for a slow database share a query", { timeout: 240_000 }, () =>
  withRealStand(async ({ start, until, request, signal, end, addresses }) => {
    await start("api", "api", { DATABASE_HOST: addresses.get("hung")!, DATABASE_PASSWORD: "any", START_SECONDS: "0" });
    await until("api", "listening");
    const visits = await Promise.all(Array.from({ length: 10 }, async () => request("api", "/status")));
    expect(visits.filter((visit) => visit.includes('"database":"down"'))).toHaveLength(10);
    signal("api", "KILL");
    expect((await end("api")).match(/timed out/g)?.length).toBeLessThan(10);
  }),
);
