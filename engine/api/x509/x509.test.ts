import { createPrivateKey, createPublicKey, generateKeyPairSync, X509Certificate } from "node:crypto";
import { expect, test } from "vitest";
import { encodeBase64 } from "../../foundations/formats/encoding/base64.ts";
import {
  type CertificateTemplate,
  identityIn,
  isKeyOf,
  issue,
  nameOf,
  readRequestSubjectAndKey,
} from "./certificate.ts";
import {
  AUTHORITY_CERTIFICATE,
  AUTHORITY_CLAIM,
  CLUSTER_AUTHORITY,
  FRONT_PROXY_AUTHORITY,
  FRONT_PROXY_CERTIFICATE,
} from "./cluster-authority.ts";

const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
const DAY_MILLIS = 86_400_000;

const jane: CertificateTemplate = {
  subject: nameOf("jane", ["dev", "system:masters"]),
  publicKey: [...publicKey.export({ type: "spki", format: "der" })],
  serial: 0xffn,
  from: 0,
  until: 40_000 * DAY_MILLIS,
  use: "client",
};

test("the certificate of the authority is the one that it issues to itself", () => {
  expect(issue(AUTHORITY_CLAIM, CLUSTER_AUTHORITY)).toBe(AUTHORITY_CERTIFICATE);
  const authority = new X509Certificate(AUTHORITY_CERTIFICATE);
  expect(authority.ca).toBe(true);
  expect(authority.verify(authority.publicKey)).toBe(true);
  const frontProxy = { ...AUTHORITY_CLAIM, ...FRONT_PROXY_AUTHORITY };
  expect(issue(frontProxy, FRONT_PROXY_AUTHORITY)).toBe(FRONT_PROXY_CERTIFICATE);
});

test("OpenSSL reads and trusts what it issues", () => {
  const authority = new X509Certificate(AUTHORITY_CERTIFICATE);
  const certificate = new X509Certificate(issue(jane, CLUSTER_AUTHORITY));
  expect(certificate.subject).toBe("O=dev\nO=system:masters\nCN=jane");
  expect(certificate.serialNumber).toBe("FF");
  expect([certificate.validFrom, certificate.validTo]).toEqual([
    "Jan  1 00:00:00 1970 GMT",
    "Jul  8 00:00:00 2079 GMT",
  ]);
  expect(certificate.checkIssued(authority)).toBe(true);
  expect(certificate.verify(authority.publicKey)).toBe(true);
  expect(certificate.checkPrivateKey(createPrivateKey(privateKey.export({ type: "pkcs8", format: "pem" })))).toBe(true);
});

test("the names of a server are in its certificate", () => {
  const server: CertificateTemplate = { ...jane, use: "server", hosts: ["127.0.0.1", "localhost"] };
  const certificate = new X509Certificate(issue(server, CLUSTER_AUTHORITY));
  expect(certificate.checkIP("127.0.0.1")).toBe("127.0.0.1");
  expect(certificate.checkHost("localhost")).toBe("localhost");
  expect(certificate.checkHost("example.com")).toBeUndefined();
});

/** Made by `openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=carol/O=dev`. */
const REQUEST = `-----BEGIN CERTIFICATE REQUEST-----
MIHZMIGAAgEAMB4xDjAMBgNVBAMMBWNhcm9sMQwwCgYDVQQKDANkZXYwWTATBgcq
hkjOPQIBBggqhkjOPQMBBwNCAASPdhHhTECvgvCcarETO/kJRkPA6dmzTHW9hTlf
ArEXg5r9o/aJFeprFjGF1ivNkA68LLMLrB34FuzHUijzdFlgoAAwCgYIKoZIzj0E
AwIDSAAwRQIhALo/NPqrMUOkQ02oWmgydSmkwEmnM7CAKOePDXwVl6kRAiBn0jom
AWGOd6JV/UJnip737G3r4yNosJjFRAPVUeEuxA==
-----END CERTIFICATE REQUEST-----
`;

test("a request made by OpenSSL says who asks, and for which key", () => {
  const asked = readRequestSubjectAndKey(encodeBase64(REQUEST));
  if (asked === undefined) throw new Error("the request was not read");
  const certificate = new X509Certificate(issue({ ...jane, ...asked }, CLUSTER_AUTHORITY));
  expect(certificate.subject).toBe("O=dev\nCN=carol");
  expect(createPublicKey(certificate.publicKey.export({ type: "spki", format: "pem" })).asymmetricKeyType).toBe("ec");
});

test.each(["", "bm90IGEgcmVxdWVzdA==", encodeBase64("-----BEGIN CERTIFICATE REQUEST-----\nMIIB\n")])(
  "%j holds no request",
  (text) => {
    expect(readRequestSubjectAndKey(text)).toBeUndefined();
  },
);

test("the signer writes the name in its own order", () => {
  const subject = readRequestSubjectAndKey(encodeBase64(REQUEST))?.subject;
  expect(subject).toEqual(nameOf("carol", ["dev"]));
});

test("a certificate of the cluster says who shows it; another one does not", () => {
  expect(identityIn(issue(jane, CLUSTER_AUTHORITY), CLUSTER_AUTHORITY)).toEqual({
    user: "jane",
    groups: ["dev", "system:masters", "system:authenticated"],
  });
  const stranger = { ...CLUSTER_AUTHORITY, subject: nameOf("stranger") };
  expect(identityIn(issue(jane, stranger), CLUSTER_AUTHORITY)).toBeUndefined();
  expect(identityIn("CA", CLUSTER_AUTHORITY)).toBeUndefined();
});

test.each([
  ["ec", { namedCurve: "P-256" }],
  ["rsa", { modulusLength: 2048 }],
] as const)("a key of type %s belongs to its own certificate only", (type, options) => {
  const [own, other] = [0, 1].map(() => generateKeyPairSync(type as "rsa", options as { modulusLength: number }));
  if (own === undefined || other === undefined) throw new Error("no keys");
  const publicKeyBytes = [...own.publicKey.export({ type: "spki", format: "der" })];
  const certificate = issue({ ...jane, publicKey: publicKeyBytes }, CLUSTER_AUTHORITY);
  for (const format of ["pkcs8", type === "rsa" ? "pkcs1" : "sec1"] as const) {
    expect(isKeyOf(own.privateKey.export({ type: format as "pkcs8", format: "pem" }), certificate)).toBe(true);
    expect(isKeyOf(other.privateKey.export({ type: format as "pkcs8", format: "pem" }), certificate)).toBe(false);
  }
});
