import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { get, type IncomingMessage, type ServerResponse } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { precompress } from "../tools/site/precompress.ts";
import { serveStaticSite } from "./static-site.ts";

const MAIN = "main.0123abcd.js";
const RARE = "engine-yq.0123abcd.js";
const home = mkdtempSync(join(tmpdir(), "workbook-site-"));
const directory = join(home, "site");
for (const name of ["map", "中"]) mkdirSync(join(directory, name), { recursive: true });
for (const name of ["index.html", "404.html", "map/index.html", "中/index.html", ".hidden", "../outside", MAIN, RARE])
  writeFileSync(join(directory, name), name);
writeFileSync(join(directory, "中/404.html"), "translated");
await precompress(directory);
const site = await serveStaticSite({ directory, baseUrl: "/book/", port: 0 });
afterAll(() => {
  site.close();
  rmSync(home, { recursive: true });
});

/** Sends the path as it is, which `fetch` would not. */
function requested(path: string): Promise<string> {
  return new Promise((resolve, reject) => {
    get({ host: "127.0.0.1", port: site.port, path }, async (response) => {
      resolve(`${response.statusCode} ${response.headers.location ?? (await response.toArray()).join("")}`);
    }).on("error", reject);
  });
}

test.each([
  ["/", "302 /book/"],
  ["/book", "301 /book/"],
  ["/book/", "200 index.html"],
  ["/book/map/", "200 map/index.html"],
  ["/book/map?lab=1", "301 /book/map/?lab=1"],
  ["/book/%E4%B8%AD", "301 /book/%E4%B8%AD/"],
  ["//book//map", "301 /book/map/"],
  ["/map/", "404 404.html"],
  ["/book/%E4%B8%AD/none", "404 translated"],
  ...[
    "%E4%B8%AD/../map",
    "%0d%0a/../map",
    "../outside",
    "x%2f..%2f..%2foutside",
    ".hidden",
    "%",
    "%00",
    "index.html/x",
    "x".repeat(5000),
  ].map((path) => [`/book/${path}`, "404 404.html"]),
])("request %#", async (path, expected) => {
  expect(await requested(path)).toBe(expected);
});

test.each([
  [MAIN, "gzip, deflate, br, zstd", "br"],
  [MAIN, "BR;q=0.5", "br"],
  [MAIN, "gzip, br;q=0", "gzip"],
  [MAIN, "gzip;q=0.0", undefined],
  [MAIN, "", undefined],
  [RARE, "gzip, br", "gzip"],
  [RARE, "br", undefined],
])("%s for a client that accepts '%s' has the encoding %s", async (name, accepted, encoding) => {
  const request = {
    host: "127.0.0.1",
    port: site.port,
    path: `/book/${name}`,
    headers: { "accept-encoding": accepted },
  };
  const response = await new Promise<IncomingMessage>((resolve) => get(request, resolve));
  expect(response.headers["content-encoding"]).toBe(encoding);
  expect(response.headers).toMatchObject({ vary: "accept-encoding", "content-type": "text/javascript; charset=utf-8" });
  const decode = { br: brotliDecompressSync, gzip: gunzipSync }[encoding ?? ""] ?? String;
  expect(String(decode(Buffer.concat(await response.toArray())))).toBe(name);
});

test("a port that is in use is reported", async () => {
  await expect(serveStaticSite({ directory, baseUrl: "/", port: site.port })).rejects.toMatchObject({
    code: "EADDRINUSE",
  });
});

// Only on Linux does this second loopback address always exist.
test.skipIf(process.platform !== "linux")("another address is served only if it is chosen", async () => {
  const chosen = await serveStaticSite({ directory, baseUrl: "/", port: site.port, host: "127.0.0.2" });
  onTestFinished(chosen.close);
  expect(chosen.url).toBe(`http://127.0.0.2:${site.port}/`);
  expect(await (await fetch(chosen.url)).text()).toBe("index.html");
});

test("a request that fails gets an error, and the next one is served", async () => {
  const intercept = async (path: string) => (path === "map/" ? Promise.reject(new Error("broken")) : false);
  const { url, close } = await serveStaticSite({ directory, baseUrl: "/", port: 0, intercept });
  onTestFinished(close);
  expect([(await fetch(`${url}map/`)).status, (await fetch(url)).status]).toEqual([500, 200]);
});

test.each(["gzip", "identity"])("a request that waits may be abandoned (%s)", async (encoding) => {
  const client = new AbortController();
  const released = Promise.withResolvers<void>();
  const intercept = async (path: string, _: unknown, response: ServerResponse) => {
    if (path !== "map/") return false;
    client.abort();
    await once(response, "close");
    released.resolve();
    return false;
  };
  const { url, close } = await serveStaticSite({ directory, baseUrl: "/", port: 0, intercept });
  onTestFinished(close);
  const abandoned = fetch(`${url}map/`, { signal: client.signal, headers: { "accept-encoding": encoding } });
  await expect(abandoned).rejects.toThrow("aborted");
  await released.promise;
  expect(await (await fetch(url)).text()).toBe("index.html");
});
