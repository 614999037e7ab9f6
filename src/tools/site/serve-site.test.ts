import { afterEach, expect, test, vi } from "vitest";
import { serveStaticSite } from "../../server/static-site.ts";
import { chosenHost, serveOnChosenPort } from "./serve-site.ts";

vi.mock(import("../../server/static-site.ts"));

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

test.each([
  ["", undefined, 0],
  ["localhost", undefined, 0],
  ["0.0.0.0", "0.0.0.0", 0],
  ["::", "::", 0],
  ["adas-laptop", undefined, 1],
])("HOST=%s selects %s, with %d warnings", (value, host, warnings) => {
  vi.stubEnv("HOST", value);
  const warn = vi.spyOn(console, "error").mockReturnValue();
  expect(chosenHost()).toBe(host);
  expect(warn).toHaveBeenCalledTimes(warnings);
});

/** A system on which each of these ports gives its error. */
function refusePorts(codes: Readonly<Record<number, string>>): void {
  vi.mocked(serveStaticSite).mockImplementation(async ({ port }) => {
    if (port in codes) throw Object.assign(new Error("listen"), { code: codes[port] });
    return { port, url: "", close: () => {} };
  });
}

test("without PORT, a reserved port gives way to a free one", async () => {
  vi.stubEnv("PORT", "");
  const warn = vi.spyOn(console, "error").mockReturnValue();
  refusePorts({ 3000: "EACCES", 4000: "EADDRINUSE" });
  expect(await serveOnChosenPort({})).toMatchObject({ port: 8000 });
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("8000"));
});

test.each([
  ["linux", "", "EADDRINUSE", /in use.*\n {2}PORT=3001 npm start$/],
  ["win32", "", "EADDRINUSE", /set "PORT=3001" && npm start\n.*\$env:PORT = '3001'; npm start$/],
  ["win32", "3000", "EACCES", /reserves port 3000.*\n.*set "PORT=4000"/],
] as const)("on %s with PORT=%s, the advice for %s suits the shell", async (platform, port, code, advice) => {
  vi.stubEnv("PORT", port).stubEnv("MSYSTEM", "");
  vi.spyOn(process, "platform", "get").mockReturnValue(platform);
  refusePorts({ 3000: code });
  await expect(serveOnChosenPort({})).rejects.toThrow(advice);
});
