// Held against OpenSSL itself, where the machine has it.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { daysOfDate } from "../../foundations/formats/time.ts";
import { issue, nameOf } from "./certificate.ts";
import { AUTHORITY_CERTIFICATE, CLUSTER_AUTHORITY } from "./cluster-authority.ts";
import { certificateTool } from "./openssl.ts";

const DAY_MILLIS = 86_400_000;

const claim = {
  subject: nameOf("control-plane", ["lab"]),
  publicKey: CLUSTER_AUTHORITY.publicKey,
  serial: 5_797_691_233_084_818_265n,
  from: daysOfDate(2026, 4, 2) * DAY_MILLIS,
  until: daysOfDate(2090, 4, 2) * DAY_MILLIS,
  use: "peer" as const,
  hosts: ["control-plane", "localhost", "192.168.64.2", "::1"],
};

const folder = mkdtempSync(join(tmpdir(), "openssl-"));
const paths = { server: join(folder, "server.crt"), authority: join(folder, "ca.crt") };
writeFileSync(paths.server, issue(claim, CLUSTER_AUTHORITY));
writeFileSync(paths.authority, AUTHORITY_CERTIFICATE);

const around = { read: (path: string) => readFileSync(path, "utf8"), now: daysOfDate(2026, 5, 1) * DAY_MILLIS };

/** We print names as Debian's OpenSSL 3.0 does, `CN = kubernetes`; since 3.2 they have no blanks. */
function sameIn(text: string): string {
  return text.replaceAll(" = ", "=").replaceAll("\r\n", "\n");
}

const isThere = String(spawnSync("openssl", ["version"]).stdout).startsWith("OpenSSL 3.");

test
  .skipIf(!isThere)
  .each(
    [
      "-text",
      "-subject -issuer",
      "-dates",
      "-enddate -serial",
      "-dates -dateopt iso_8601",
      "-dateopt rfc_822 -enddate",
      "-text -dateopt ISO_8601",
      "-ext subjectAltName,extendedKeyUsage",
      "-checkend 86400",
    ].flatMap((options) => [paths.server, paths.authority].map((path) => [options, path] as const)),
  )("x509 -noout %s", (options, path) => {
  const words = ["x509", "-in", path, "-noout", ...options.split(" ")];
  expect(sameIn(certificateTool.run(["openssl", ...words], around).stdout)).toBe(
    sameIn(execFileSync("openssl", words, { encoding: "utf8" })),
  );
});

test.skipIf(!isThere)("verify believes whom the authority has signed", () => {
  const words = ["verify", "-CAfile", paths.authority, paths.server];
  expect(certificateTool.run(["openssl", ...words], around).stdout).toBe(
    sameIn(execFileSync("openssl", words, { encoding: "utf8" })),
  );
});
