import { chmodSync, chownSync, existsSync, mkdirSync, realpathSync, statSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, test, vi } from "vitest";
import { directoryWith } from "../../test/drill/directory.ts";
import { openUserCache, trimCache } from "./user-cache.ts";

afterEach(() => void vi.unstubAllEnvs());

function newHome() {
  const home = realpathSync(directoryWith({}));
  vi.stubEnv("XDG_CACHE_HOME", home);
  return { home, cache: join(home, "kube-workbook") };
}

test("the cache is in the user's directory, unless it is turned off", () => {
  const { cache } = newHome();
  vi.stubEnv("WORKBOOK_CACHE", "off");
  expect([openUserCache(), existsSync(cache)]).toEqual([undefined, false]);
  vi.stubEnv("WORKBOOK_CACHE", "");
  expect(openUserCache()).toBe(cache);
});

describe.skipIf(process.platform === "win32")("on Unix", () => {
  test("only the user can enter it, and a relative XDG_CACHE_HOME is ignored", () => {
    const { home } = newHome();
    vi.stubEnv("HOME", home).stubEnv("XDG_CACHE_HOME", "answers");
    const cache = openUserCache()!;
    expect([cache.startsWith(`${home}/`), statSync(cache).mode & 0o777]).toEqual([true, 0o700]);
  });

  test.each([
    ["everyone may write to it", "cache", 0o777, false],
    ["its group may write to it", "cache", 0o770, false],
    ["everyone may exchange it", "home", 0o777, false],
    ["it is in a directory such as /tmp", "home", 0o1777, true],
  ] as const)("if %s (%s has the mode %i), its use is %s", (_, name, mode, isUsed) => {
    const paths = newHome();
    openUserCache();
    chmodSync(paths[name], mode);
    expect(openUserCache()).toBe(isUsed ? paths.cache : undefined);
  });

  test.runIf(process.getuid?.() === 0).each(["cache", "home"] as const)("another user's %s is ignored", (name) => {
    const paths = newHome();
    mkdirSync(paths.cache, { mode: 0o700 });
    chownSync(paths[name], 1234, 1234);
    expect(openUserCache()).toBeUndefined();
  });
});

test("the oldest entries and bytecode make room, and nothing else does", () => {
  const names = ["notes.txt", "node-compile-cache/v1/a", "workbook-world-b", "node-compile-cache/v2/c", "workbook-d"];
  const cache = directoryWith(Object.fromEntries(names.map((name) => [name, "x".repeat(10)])));
  for (const [seconds, name] of names.entries()) utimesSync(join(cache, name), seconds, seconds);
  trimCache(cache, 25);
  expect(names.map((name) => existsSync(join(cache, name)))).toEqual([true, false, false, true, true]);
});
