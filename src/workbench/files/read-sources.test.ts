import { zipSync } from "fflate";
import { expect, test } from "vitest";
import { readSources } from "./read-sources.ts";

const POD = new TextEncoder().encode("kind: Pod\r\n");

function chosen(path: string, content: Uint8Array<ArrayBuffer>): File {
  const file = new File([content], path.split("/").at(-1) ?? "");
  return Object.assign(file, { webkitRelativePath: path.includes("/") ? path : "" });
}

test("an archive becomes one directory, unless it is inside a directory", async () => {
  const flat = Uint8Array.from(zipSync({ "a.yaml": POD }));
  const nested = Uint8Array.from(zipSync({ "shop/b.yaml": POD }));
  const sources = [
    chosen("flat.zip", flat),
    chosen("x.zip", nested),
    chosen("app/c.zip", flat),
    chosen("app/.git/d", POD),
  ];
  expect(await readSources(sources)).toEqual({
    kind: "read",
    files: { "flat/a.yaml": "kind: Pod\n", "shop/b.yaml": "kind: Pod\n", "app/c.zip": expect.stringMatching(/^PK/) },
    skipped: ["app/.git was skipped: it is not part of an application"],
  });
});

test("nothing is read if one file is beyond the limit", async () => {
  expect(await readSources([chosen("a.yaml", POD), chosen("film.mp4", new Uint8Array(17 * 2 ** 20))])).toEqual({
    kind: "refused",
    message: "Nothing was opened: film.mp4 is larger than 16 MiB.",
  });
});

test("the drill leaves a large file unread, unless it matters", async () => {
  const film = chosen("web/film.mp4", new Uint8Array(17 * 2 ** 20));
  const chart = [chosen("web/Chart.yaml", POD), film];
  const rules = chosen("web/.helmignore", new TextEncoder().encode("*.mp4\r\n"));
  expect(await readSources([chosen("web/a.yaml", POD), film], "drill")).toMatchObject({ unread: ["web/film.mp4"] });
  expect(await readSources([...chart, rules], "drill")).toMatchObject({ unread: ["web/film.mp4"] });
  expect(await readSources(chart, "drill")).toMatchObject({ message: expect.stringContaining("larger than 16 MiB") });
});
