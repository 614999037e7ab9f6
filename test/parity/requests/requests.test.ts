/**
 * Requests and their answers as text: what a real server says of paths, verbs, options, media types, bodies and patches. Recorded are
 * test/parity/data/discovery (raw errors) and test/parity/data/kubectl/112 (curl); the others follow kubernetes v1.36 staging/src/k8s.io/apiserver/pkg/endpoints/handlers
 * and apimachinery/pkg/apis/meta.
 */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import type { Status } from "../../../engine/api/status.ts";
import type { ApiRequest, ApiResponse } from "../../../engine/api/wire.ts";
import { sendRequest, freshCluster } from "../api-world.ts";

/** A block: `# name`, requests, and the code and message of the answer to the last of them. */
interface Case {
  readonly name: string;
  readonly requests: readonly ApiRequest[];
  readonly expected: string;
}

const world = freshCluster();
const METHOD = /^(?:GET|HEAD|POST|PUT|PATCH|DELETE) /;

const cases: readonly Case[] = readFileSync(fileURLToPath(new URL("./requests.txt", import.meta.url)), "utf8")
  .split("\n\n")
  .filter((block) => block.trim().startsWith("# "))
  .map((block) => {
    const [title = "", ...lines] = block.trim().split("\n");
    const requests = lines.filter((line) => METHOD.test(line)).map(requestOf);
    return { name: title.slice(2), requests, expected: lines.filter((line) => !METHOD.test(line)).join("\n") };
  });

/** `PATCH /path?query [media/type] body`; the type stands for `content-type`, or for `accept` in a GET. */
function requestOf(line: string): ApiRequest {
  const [, method = "", target = "", type, body] = /^(\S+) (\S+)(?: \[(\S+\/\S+)\])?(?: (.*))?$/.exec(line) ?? [];
  const [path = "", query = ""] = target.split("?");
  return {
    method: method as ApiRequest["method"],
    path,
    query: Object.fromEntries(new URLSearchParams(query)),
    ...(type === undefined ? {} : { headers: { [method === "GET" ? "accept" : "content-type"]: type } }),
    ...bodyOf(body),
  };
}

function bodyOf(text: string | undefined): Pick<ApiRequest, "body" | "text"> {
  if (text === undefined) return {};
  try {
    return { body: JSON.parse(text) as unknown };
  } catch {
    return { text };
  }
}

function shown({ code, body }: ApiResponse): string {
  if (code < 300) return String(code);
  const { message = "" } = body as Partial<Status>;
  const text =
    typeof body === "string"
      ? JSON.stringify(body)
      : message.replaceAll("\n", "\\n").replace(/(?<=patch: Invalid value: )"\{.*\}"/, "<object>");
  return `${code} ${text.replaceAll(/[0-9a-f]{8}-[0-9a-f-]{27}/g, "<uid>").replaceAll(/(?<=in record \()\d+/g, "<version>")}`;
}

test.each([...cases])("$name", ({ requests, expected }) => {
  let now = world;
  let answer = "";
  for (const request of requests) {
    const asked = sendRequest(now, request);
    now = asked.world;
    answer = shown(asked.response);
  }
  expect(answer).toBe(expected);
});
