import { expect, test } from "vitest";
import { ROOT } from "../../cli/root.ts";
import { validatorFor } from "./validate.ts";

const { fix, problemsOf } = validatorFor(ROOT, "zh-Hans");

test.each([
  ["prose", "at {x}", "在 {x}", "在 {y}", "lacks the placeholder {x}"],
  ["prose", "$x s", "$x 秒", "秒", "lacks the placeholder $x"],
  ["prose", "<<x+1>> s", "<<x+1>> 秒", "<<x>> 秒", "lacks the placeholder <<x+1>>"],
  ["prose", "in <<a.b>>", "在<<a.b>>中", "在<<a.b>>和<<c>>中", "has the placeholder <<c>>"],
  ["mdx", "Run `a\nb`", "运行 `a b`", "运行 `a`", "lacks the code `a b`"],
  ["mdx", "[a](./a.md#b)", "[甲](./a.md#b)", "[甲](./a.md)", "lacks the link ./a.md#b"],
  ["mdx", "So (002-47, 004-72).", "如此（002-47、004-72）。", "如此（002-47 和 004-72）。", "lacks the claim"],
  ["mdx", "a <br /> b", "甲 <br /> 乙", "甲乙", "lacks the component"],
  ["mdx", "a\n\n[[1]]\n\n[[2]]", "甲\n\n[[1]]\n\n[[2]]", "甲\n\n[[2]]\n\n[[1]]", "block placeholders"],
  ["mdx", "## A", "## 甲\n乙", "### 甲", "headings must be ##"],
  ["mdx", "## A\n\nb", "## 甲\n\n乙", "乙\n\n## 甲", "begin with its heading"],
  ["mdx", ":::note[A]\n\n:::", ":::note[甲]\n\n:::", ":::info[甲]\n\n:::", "admonitions"],
  ["mdx", "| a | b |\n| - | - |", "| 甲 | 乙 |\n| --- | --- |", "| 甲 |\n| - | - |", "cells"],
  ["mdx", "| a |\n| -: |", "| 甲 |\n| --: |", "| 甲 |\n| 乙 |", "table rules"],
  ["prose", "- a\n- b", "- 甲\n- 乙", "- 甲和乙", "list items"],
  ["plain", "a\nb", "甲\n乙", "甲乙", "line breaks"],
  ["mdx", "less", "小于 \\{", "小于 {", "not valid MDX"],
  ["mdx", "less", "甲 < 乙", "甲<3", "not valid MDX"],
  ["mdx", "name", "名字", "{名字}", "run as code"],
  ["mdx", "**Note:** a", "**注意：**不要", "**注意：不要", "does not render"],
  ["mdx", "1 to 2, 3 to 4", "1～2 和 3～4", "1~2 和 3~4", "strike"],
  ["prose", "**Note:** a", "**注意：**不要", "**注意：不要", "does not render"],
  ["prose", "Note", "注意", "**注意**", "no emphasis"],
  ["mdx", "is _ready_", "是**就绪**的 A_B 和 C_D", "是_就绪_的", "underscores"],
  ["prose", "a b", "甲。\n\n乙", "甲。\n乙", "line break"],
  ["mdx", "See http://a.example.", "见[这里](http://a.example)。", "见 http://a.example。", "bare URL"],
  ["prose", "a webhook", "一个 Webhook", "一个网络钩子", "not 网络钩子"],
  ["prose", "the API server", "API 服务器", "这个 API Server", "not API Server"],
  ["prose", "the API server", "API 服务器（API server）", "这个 API server", "not API server"],
  ["prose", "you", "你", "您", "as 你"],
  ["prose", "Fix that check first.", "先修复它。", "Fix that check first.", "leaves English"],
  ["prose", "a", "显示“the server could not find it”", "显示 the server could not find it", "leaves English"],
  ["prose", "a Pod", "一个 Pod", "一个Pod", "should be: 一个 Pod"],
  ["prose", "(a)", "（甲）", "（甲", "zhlint"],
  ["prose", "a", "甲", " ", "is empty"],
])("%s: for %j, %j passes and %j fails", (...row) => {
  const [format, english, right, wrong, cause] = row;
  const unit = { key: "a", english, format };
  expect(problemsOf(unit, { text: right })).toEqual([]);
  expect(problemsOf(unit, { text: wrong }).join("\n")).toContain(cause);
});

test.each([
  ["测试,还有`a,b`和Pod(容器).", "测试，还有 `a,b` 和 Pod（容器）。"],
  ['耗时30秒, 50%的请求"失败"', "耗时 30 秒，50% 的请求“失败”"],
  ["**完成。** 这是**Pod**的[文档](./a.md)", "**完成。**这是 **Pod** 的[文档](./a.md)"],
  [":::note[误解: Pod会动]", ":::note[误解：Pod 会动]"],
])("%s is corrected", (text, expected) => expect(fix({ english: "" }, text)).toBe(expected));

test.each([
  "f(x) 读取 .yaml 文件、/healthz 和 *.example.com，输出 Error: not found",
  "包含{name}的 {host}:{port} 在 $start 秒后",
  "| 1. 甲 | `a|b` 的 |\n\n1. 第一步",
  "预期  {expected}",
  "workbook serve: 引擎已停止",
  "运行 kubectl get --raw '/readyz?verbose'",
  "5～10 秒，正在加载…",
])("%s is left as it is", (text) => expect(fix({ english: "" }, text)).toBe(text));
