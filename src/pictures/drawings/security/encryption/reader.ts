// The API server's keys, and the Secrets in etcd with the key that each one needs.
import { encryptionKeys, storedSecrets } from "@workbook/engine";
import type { Reader } from "../../contract.ts";
import { printed } from "../../reading/clues.ts";
import { coverOf } from "../../reading/sight.ts";
import type { Sketch } from "../../sketch/model.ts";
import { sketchReader } from "../../sketch/reading.ts";
import { layOut } from "./layout.ts";

const READ_CONFIGURATION = "ssh control-plane grep -r -h -A 12 EncryptionConfiguration /etc/kubernetes";
const PKI = "/etc/kubernetes/pki/etcd";
const ETCDCTL = `etcdctl --cacert=${PKI}/ca.crt --cert=${PKI}/server.crt --key=${PKI}/server.key`;
const READ_ETCD = `kubectl exec -n kube-system etcd-control-plane -- ${ETCDCTL} get /registry/secrets/ --prefix`;

export const encryptionReader: Reader<"encryption", Sketch> = sketchReader(({ world, hasSeen }, options) => {
  const loadedKeys = encryptionKeys(world);
  const inEtcd = storedSecrets(world);
  const secrets = options.secrets.map((name) => ({
    name,
    stored: inEtcd.find((one) => one.name === name || one.name === `default/${name}`),
  }));
  // Unless a key is being replaced, why Secrets are in plain text is for the learner to find.
  const isDiagnosis = options.leaked === undefined && loadedKeys[0] === "identity";
  const cover = isDiagnosis
    ? coverOf(hasSeen, READ_CONFIGURATION, [printed("identity", /aes|secretbox|kms/)])
    : undefined;
  const keyClues = secrets.flatMap(({ stored }) =>
    stored?.isReadable === false && stored.key !== undefined ? printed(stored.key) : [],
  );
  const secretCover = keyClues.length > 0 ? coverOf(hasSeen, READ_ETCD, keyClues) : undefined;
  return layOut({ loadedKeys, leakedKey: options.leaked, secrets, cover, secretCover });
});
