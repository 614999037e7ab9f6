import { rmSync } from "node:fs";
import { get } from "node:http";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import type { serveStaticSite } from "../../server/static-site.ts";
import { ROOT } from "../root.ts";
import { read } from "./read.ts";

vi.mock(import("../root.ts"), async () => {
  const { createDirectory } = await import("../../../test/drill/directory.ts");
  return { ROOT: createDirectory({ "build/index.html": "book" }) };
});

vi.mock(import("../../server/static-site.ts"), async (original) => {
  const real = await original();
  const serveDuringTest: typeof serveStaticSite = async (options) => {
    const site = await real.serveStaticSite(options);
    onTestFinished(site.close);
    return site;
  };
  return { serveStaticSite: serveDuringTest };
});

afterAll(() => rmSync(ROOT, { recursive: true }));

test.each([[[]], [["--host", "127.0.0.1"]]])(
  "with the options %j, only this machine's names get the book",
  async (options) => {
    let printed = "";
    const out = (text: string) => void (printed += text);
    await read(["--port", "0", ...options], { out, error: out, environment: {}, workingDirectory: ROOT });
    const port = /:(\d+)\//.exec(printed)?.[1];
    const statusWith = (headers: Record<string, string>) =>
      new Promise((resolve) =>
        get({ host: "127.0.0.1", port, headers }, (reply) => resolve(reply.resume().statusCode)),
      );
    expect(await statusWith({ host: `localhost:${port}` })).toBe(200);
    expect(await statusWith({ host: `rebound.example:${port}` })).toBe(403);
    expect(await statusWith({ origin: "https://other.example" })).toBe(403);
  },
);
