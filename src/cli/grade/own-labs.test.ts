// What a teacher's own labs must not give away: a later stage, or points for a starter.
import { join } from "node:path";
import { expect, test } from "vitest";
import { inThreadPool } from "../../../test/cli/in-thread-pool.ts";
import { desk } from "../../../test/cli/desk.ts";
import { servedLabsIn } from "../custom-labs/served-labs.ts";

test("the site has no stage after the assigned one, whose checkpoint would solve that", async () => {
  const { home, run } = desk();
  await run("new labs --example small-project");
  const terminal = { out: () => {}, error: () => {}, environment: {}, workingDirectory: home, pool: inThreadPool };
  const served = servedLabsIn(join(home, "labs"), terminal, { ids: ["custom/cafe-open"], policy: {} });
  expect(served.labs.map(({ card }) => card.id)).toEqual(["custom/cafe-open"]);
  expect(JSON.stringify(served)).not.toContain("cafe-hang");
});

test("a starter that meets a goal earns nothing until the learner has changed it", async () => {
  const { run, copy, edit, grade } = desk();
  await run("new labs/shop");
  copy("labs/shop/solution/shop.yaml", "labs/shop/start/shop.yaml");
  await run("start custom/shop --labs labs --assignment week");
  expect(await grade("week --seeds 1")).toMatchObject({ code: 1, points: 0 });
  edit("week/custom/shop/shop.yaml", /^metadata:\n/m, "$&  annotations: { mine: too }\n");
  expect(await grade("week --seeds 1")).toMatchObject({ code: 0 });
});
