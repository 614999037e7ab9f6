// What a Pod is told when it asks for each name, and by which name server.
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { outputOf } from "../../reading/commands.ts";

export interface AnswersOptions {
  readonly pod: string;
  readonly names: readonly string[];
  readonly servers: readonly Readonly<Record<"label" | "note" | "address", string>>[];
}

export interface NameAnswer {
  readonly name: string;
  /** `found`, `timeout`, or the status that dig prints. */
  readonly outcome: string;
  readonly address: string | undefined;
  readonly isForwarded: boolean;
}

export interface AnswersPicture {
  /** The index of the server that the Pod's resolv.conf names. */
  readonly asked: number;
  readonly answers: readonly NameAnswer[];
}

export const answersReader: Reader<"answers", AnswersPicture> = { read: answersOf };

function answersOf({ execution: { world } }: RecordedRun, picture: Picture): PictureResult<AnswersPicture> {
  const { pod, names, servers } = picture as Picture & AnswersOptions;
  const inPod = (command: string): string => outputOf(world, `kubectl exec ${pod} -- ${command}`);
  const nameServer = /^nameserver (\S+)/m.exec(inPod("cat /etc/resolv.conf"))?.[1];
  const asked = servers.findIndex(({ address }) => address === nameServer);
  if (asked < 0) throw new Error(`${pod} asks ${nameServer}, which is not among the servers of the answers picture`);
  const answers = names.map((name): NameAnswer => {
    const response = inPod(`dig +tries=1 ${name}`);
    const status = /status: (\w+)/.exec(response)?.[1];
    const address = /\sIN\s+A\s+([\d.]+)/.exec(response)?.[1];
    const isForwarded = status !== undefined && asked < servers.length - 1 && !/flags:[^;]* aa\b/.test(response);
    return { name, outcome: address === undefined ? (status ?? "timeout") : "found", address, isForwarded };
  });
  const facts = { first: answers[0]?.outcome, last: answers.at(-1)?.outcome };
  return { data: { asked, answers }, facts, reveal: 0.92 };
}
