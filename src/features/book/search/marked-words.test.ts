import { expect, test } from "vitest";
import { addressOf, findMarked } from "./marked-words.ts";
import { termsOf } from "./search-terms.ts";

const SECTION =
  "A container restarts. Then the kubelet waits. The kubelet waits longer before each restart of a container.";

/** What the result's page marks, each word with its position. */
function marked(excerpt: string, words: readonly string[], text = SECTION): readonly string[] {
  const { search } = new URL(
    addressOf({ url: "/a/#b", title: "", section: "", excerpt: [excerpt], words }),
    "http://a",
  );
  return findMarked(search, { heading: termsOf("Back-off"), text: termsOf(text) }).map(
    (term) => `${term.text} ${term.index}`,
  );
}

test("an address keeps the result's own query and hash", () => {
  const hit = { url: "/a/?notes#b", title: "", section: "", excerpt: ["… one ", "two", " $& #3"], words: ["two"] };
  expect(addressOf(hit)).toBe("/a/?notes&mark=two&from=one+two+%24%26+%233#b");
});

test("the words are marked in the result's own passage, and then in the heading", () => {
  expect(marked("The kubelet waits longer before each restart", ["back", "restart"])).toEqual(["restart 83", "back 0"]);
  expect(marked("端口不对时，连接被拒绝。", ["拒绝"], "防火墙不会拒绝。端口不对时，连接被拒绝。")).toEqual(["拒绝 17"]);
});

test("a passage that lacks the words is marked by its opening", () => {
  expect(marked("waits longer", [])).toEqual(["waits 58", "longer 64"]);
});

test("nothing is marked in a section that lacks the passage", () => {
  expect(marked("A probe can kill a container that starts slowly", ["container"])).toEqual([]);
});
