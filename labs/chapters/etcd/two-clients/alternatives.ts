import type { Variant } from "../../../verify/mistake.ts";
import { sameAnswers, triesOf } from "../../../verify/variants.ts";
import { solution } from "./solution.ts";

const { edited } = triesOf(solution, "add.ts");

const UPDATE = "api.update(path, { ...account, data: { ...account.data, total: String(total) } });";

/** Other right answers. */
export const alternatives: readonly Variant[] = [
  edited("patch-with-version", "a merge patch that names the version", (text) =>
    text.replace(
      UPDATE,
      "const { resourceVersion } = account.metadata;\n      api.patch(path, { metadata: { resourceVersion }, data: { total: String(total) } });",
    ),
  ),
  edited(
    "recursive",
    "calls itself again after a conflict",
    () => `const path = "/api/v1/namespaces/default/configmaps/account";
function add(amount: number, left = 50): void {
  const account = api.get(path);
  account.data.total = String(Number(account.data.total) + amount);
  try {
    api.update(path, account);
  } catch (error) {
    if (error.code !== 409 || left === 0) throw error;
    add(amount, left - 1);
  }
}
add(100);
`,
  ),
  edited(
    "update-function",
    "a function that takes any change",
    () => `const path = "/api/v1/namespaces/default/configmaps/account";
function update(path: string, change: (object: any) => any): void {
  for (let retries = 0; retries <= 50; retries++) {
    try {
      api.update(path, change(api.get(path)));
      return;
    } catch (error) {
      if (error.reason !== "Conflict") throw error;
      sleep(5);
    }
  }
}
update(path, (account) => ({ ...account, data: { ...account.data, total: String(Number(account.data.total) + 100) } }));
`,
  ),
];

/** Changes that alter nothing that was asked for. */
export const harmless: readonly Variant[] = [
  ...sameAnswers(solution),
  edited("comment", "a comment", (text) => `// mine\n${text}`),
  edited("printed", "prints what it did", (text) =>
    text.replace("      return;", '      console.log("done");\n      return;'),
  ),
  edited("renamed", "another name for the total", (text) =>
    text.replaceAll("total =", "sum =").replaceAll("String(total)", "String(sum)"),
  ),
  edited("fewer-tries", "thirty tries", (text) => text.replace("<= 50", "<= 30")),
];
