// etcdctl's certificate files, and what a handshake makes of them. Follows etcd client/pkg/transport, with the messages of
// Go's crypto/tls and of grpc-go. Not modeled: expiry, and a key that belongs to another certificate.
import { keyPairProblem } from "../../api/x509/pem-pair.ts";
import { nameAttribute, readCertificate } from "../../api/x509/read-certificate.ts";
import type { Invocation } from "../library/command.ts";
import type { ClientTls, EtcdctlSteps } from "./context.ts";
import type { EtcdctlArguments } from "./flags.ts";

/** Returns the error if a file cannot be loaded. The laptop has none of etcd's files, so any path is accepted there. */
export function* loadTls(flags: EtcdctlArguments["flags"], { server }: Invocation): EtcdctlSteps<ClientTls | string> {
  const { cacert = "", cert = "", key = "" } = flags;
  if ((cert === "") !== (key === "")) return `KeyFile and CertFile must both be present[key: ${key}, cert: ${cert}]`;
  const paths = [cert, key, cacert].filter((path) => path !== "");
  const isOnLaptop = server !== "";
  const texts = new Map<string, string>();
  for (const path of isOnLaptop ? [] : paths) {
    const file = yield { kind: "read", path };
    if (file.kind !== "file") return `open ${path}: no such file or directory`;
    texts.set(path, file.text);
  }
  const textOf = (path: string): string => texts.get(path) ?? "";
  const invalid = texts.has(cert) ? keyPairProblem(textOf(cert), textOf(key)) : undefined;
  const problem = handshakeProblem(flags, (path, field) =>
    isOnLaptop ? path !== "" : namesEtcdCa(textOf(path), field),
  );
  return invalid ?? { isConfigured: paths.length > 0, problem };
}

type NameField = "subject" | "issuer";

/** The client checks the server first. In TLS 1.3, it learns of its own rejection only when it next reads. */
function handshakeProblem(
  flags: EtcdctlArguments["flags"],
  isOfEtcd: (path: string, field: NameField) => boolean,
): string | undefined {
  const { cacert = "", cert = "" } = flags;
  if (flags["insecure-skip-tls-verify"] !== "true" && !isOfEtcd(cacert, "subject"))
    return "transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority";
  if (isOfEtcd(cert, "issuer")) return undefined;
  return `error reading server preface: remote error: tls: ${cert === "" ? "certificate required" : "unknown certificate authority"}`;
}

function namesEtcdCa(bundle: string, field: NameField): boolean {
  return bundle.split(/(?=-----BEGIN )/).some((pem) => {
    const name = readCertificate(pem)?.[field];
    return name !== undefined && nameAttribute(name, "CN") === "etcd-ca";
  });
}
