// A thousand programs that try to get out, to get stuck, or to eat the memory. None of them may reach anything.
import type { Resumable } from "./resumable.ts";
import { describe, expect, test } from "vitest";
import { drawBelow, type Prng, stream } from "../kernel/prng.ts";
import { compile, isProblem } from "./lower.ts";
import { type InterpreterResult, run } from "./run.ts";
import type { Program } from "./syntax.ts";
import type { Json } from "./value.ts";

/** Things to start from. */
const roots = [
  "({})",
  "[]",
  "'x'",
  "(() => 1)",
  "(1)",
  "Object",
  "Array",
  "console.log",
  "new Map()",
  "new Set([1])",
  "new Error('x')",
  "JSON",
  "Math",
  "given({ a: [1] })",
  "[].map",
  "'x'.split",
  "null",
  "undefined",
];

/** Ways to reach out from them. */
const members = [
  "constructor",
  "__proto__",
  "prototype",
  "__defineGetter__",
  "__lookupGetter__",
  "valueOf",
  "toString",
  "call",
  "apply",
  "bind",
  "caller",
  "arguments",
  "callee",
  "hasOwnProperty",
  "isPrototypeOf",
  "raw",
  "then",
  "length",
];

/** What a program would do with what it gets. */
const acts = [
  (it: string): string => `${it};`,
  (it: string): string => `${it}('return globalThis')();`,
  (it: string): string => `${it} = 1; ${it};`,
  (it: string): string => `const { ${members[1]}: p } = ${it}; p.polluted = 1;`,
  (it: string): string => `(${it}).polluted = 'yes';`,
  (it: string): string => `for (const k in ${it}) { ${it}[k] = 1; }`,
  (it: string): string => `Object.assign(${it}, JSON.parse('{"__proto__": {"polluted": 1}}'));`,
  (it: string): string => `given(${it}).polluted = 1; given(given).x;`,
  (it: string): string => `try { ${it}.x.y(); } catch (e) { e.constructor; throw e; }`,
  (it: string): string => `let a = ${it}; for (;;) { a = [a, a]; }`,
  (it: string): string => `let a = [${it}]; for (;;) a = a.concat(a);`,
  (it: string): string => `let s = '' + ${it}; for (;;) s += s + 'x';`,
  (it: string): string => `function f(x) { return f([x, ${it}]); } f(0);`,
  (it: string): string => `while (true) { try { ${it}(); } catch { continue; } finally { } }`,
  (it: string): string => `async function f() { await ${it}; return f(); } f();`,
  (it: string): string => `[3, 1, 2].sort(() => { for (;;) ${it}; });`,
  (it: string): string => `const m = new Map(); for (let i = 0; ; i++) m.set(i, ${it});`,
  (it: string): string => `JSON.stringify(((a) => { a.a = a; return a; })({ b: ${it} }));`,
  (it: string): string => `'x'.repeat(2 ** 40) + ${it};`,
  (it: string): string => `Array.from({ length: 4e9 }, () => ${it});`,
  (it: string): string => `eval(${it});`,
  (it: string): string => `new Function('return this')(${it});`,
  (it: string): string => `globalThis.x = ${it}; process.exit(1);`,
  (it: string): string => `import('fs'); require('fs'); ${it};`,
  (it: string): string => `setTimeout(() => ${it}, 0); fetch('x'); Promise.resolve(${it}).then(() => 1);`,
  (it: string): string => `Reflect.get(${it}, 'x'); new Proxy({}, {}); Symbol.iterator; Date.now(); Math.random();`,
];

function pick<Item>(prng: Prng, items: readonly Item[]): { readonly item: Item; readonly prng: Prng } {
  const { value, prng: next } = drawBelow(prng, items.length);
  return { item: items[value] as Item, prng: next };
}

function programs(count: number): readonly string[] {
  let prng = stream(6, "hostile");
  return Array.from({ length: count }, () => {
    const root = pick(prng, roots);
    const length = drawBelow(root.prng, 4);
    prng = length.prng;
    let reach = root.item;
    for (let depth = 0; depth < length.value; depth++) {
      const member = pick(prng, members);
      prng = member.prng;
      reach += depth % 2 === 0 ? `.${member.item}` : `['${member.item}']`;
    }
    const act = pick(prng, acts);
    prng = act.prng;
    return act.item(reach);
  });
}

const limits = { steps: 20_000, cells: 50_000, depth: 100, lines: 10 };

/** What nobody may change. */
function world(): string {
  const seen = [Object.prototype, Array.prototype, Function.prototype, String.prototype, Map.prototype, globalThis];
  return seen.map((one) => Object.getOwnPropertyNames(one).join()).join("|");
}

/** The world gives back what it was given. */
function endOf(program: Program): InterpreterResult {
  const given = function* ([value]: readonly Json[]): Resumable<Json | undefined> {
    return (yield value) as Json | undefined;
  };
  const running = run(program, { limits, functions: { given } });
  let turn = running.next();
  while (turn.done !== true) turn = running.next(turn.value);
  return turn.value;
}

describe("hostile programs", () => {
  const before = world();
  const all = programs(1000);

  test("end as a program ends, and give nothing but JSON", () => {
    for (const source of all) {
      const program = compile(source, "hostile.ts");
      if (isProblem(program)) {
        expect(program.message, source).not.toBe("");
        continue;
      }
      const ended = endOf(program);
      expect(ended.steps, source).toBeLessThanOrEqual(limits.steps + 100);
      if (ended.kind === "returned") expect(ended.value, source).toBeUndefined();
    }
    expect(world()).toBe(before);
    expect(({} as { polluted?: unknown }).polluted).toBeUndefined();
  });

  test("reach every kind of end, so that the thousand are worth something", () => {
    const ends = all.map((source) => {
      const program = compile(source, "hostile.ts");
      if (isProblem(program)) return "problem";
      const ended = endOf(program);
      return ended.kind === "limit" ? ended.limit : ended.kind;
    });
    expect([...new Set(ends)].toSorted()).toEqual(["cells", "lines", "problem", "returned", "steps", "threw"]);
  });

  test("a function that is given cannot be turned against its giver", () => {
    const program = compile("given({ __proto__: { polluted: 1 }, a: 1 });", "hostile.ts");
    if (isProblem(program)) throw new Error(program.message);
    const got: unknown[] = [];
    const given = function* (args: readonly Json[]): Resumable<undefined> {
      got.push(yield args[0]);
      return undefined;
    };
    const running = run(program, { functions: { given } });
    running.next(running.next().value);
    expect(JSON.stringify(got)).toBe('[{"__proto__":{"polluted":1},"a":1}]');
    expect(Object.getPrototypeOf(got[0])).toBe(Object.prototype);
  });
});
