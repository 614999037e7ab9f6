// The real tea shop and its model must do the same. The transcript is kept, so the model is tested without the servers too.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { HAS_SERVERS, withRealStand } from "./real-stand.ts";
import { simulatedStand } from "./simulated-stand.ts";
import { playSituations } from "./situations.ts";

test("the model responds, logs and stops as the transcript says", async () => {
  await expect(await playSituations(simulatedStand())).toMatchFileSnapshot("./transcript.txt");
});

// The shop gives a database two seconds, which an overloaded machine can miss.
test.skipIf(!HAS_SERVERS)(
  "so does the real shop, with real PostgreSQL and Redis",
  { timeout: 240_000, retry: 1 },
  async () => {
    expect(await withRealStand(playSituations)).toBe(readFileSync(`${import.meta.dirname}/transcript.txt`, "utf8"));
  },
);
