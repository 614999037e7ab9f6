import * as fc from "fast-check";
import { expect, test } from "vitest";
import { prepare } from "../grading/grade.ts";
import { substitute } from "../scenario/placeholders.ts";
import { assemble, type GeneratedSource, validateGeneratedLab } from "./assemble.ts";
import { encodeLabCode, decodeLabCode } from "./code.ts";
import { numberedFiles, readData } from "./data-files.ts";
import { generate } from "../catalog/generate.ts";
import { attemptsOf, gradeAttempt } from "./trial.ts";
import { drawVariables, VARIABLES_SCHEMA } from "./variables.ts";

test("a code gives its numbers back, in its own family only", async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 0, max: 2 ** 32 - 1 }), { minLength: 1, maxLength: 6 }), (numbers) => {
      expect(decodeLabCode("exam", encodeLabCode("exam", numbers))).toEqual(numbers);
    }),
  );
  expect(decodeLabCode("incident", encodeLabCode("exam", [1, 2, 3]))).toBeUndefined();
});

test("codes never change, and a mistyped, shortened or overlong one is refused", () => {
  const code = encodeLabCode("incident", [1, 17, 4_294_967_295]);
  expect(code).toMatchInlineSnapshot(`"tfth7277nzc4k8"`);
  const mistyped = code
    .split("")
    .map((letter, at) => code.slice(0, at) + (letter === "x" ? "y" : "x") + code.slice(at + 1));
  // Only the translation of the message is read, and no file.
  const noFiles = new Proxy({} as never, {
    get: (_, key) => (key === "translation" ? undefined : expect.unreachable()),
  });
  for (const damaged of [...mistyped, code.slice(1), code.slice(0, -1), "", "../x", "z".repeat(1e6)])
    expect(generate(`incident/${damaged}`, () => noFiles)).toEqual({
      problem: expect.stringContaining("mistyped"),
    });
});

test("variables are drawn by name, keep their types and may use earlier ones", () => {
  const specs = {
    app: [{ name: "a", port: 1 }],
    size: { from: 10, to: 90, step: 10 },
    host: "<<app.name>>.example",
    two: [["x", "y"]],
  };
  const variables = drawVariables(specs, 7);
  expect(drawVariables({ added: [1, 2], ...specs }, 7)).toMatchObject(variables);
  expect(new Set([1, 2, 3, 4, 5, 6].map((seed) => drawVariables(specs, seed)["size"])).size).toBeGreaterThan(2);
  expect(substitute({ "<<host>>": ["<<app.port>>", "<<two>>", "cat <<EOF :<<app.port>> <<no>>"] }, variables)).toEqual({
    "a.example": [1, "x", "y", "cat <<EOF :1 <<no>>"],
  });
});

test("a mistake in a data file has its place", () => {
  const files = { directory: "exams", texts: { "t/02-b.yaml": "a: 1\nb: { to: 3 }", "t/2-c.yaml": "" } } as const;
  expect(() => readData(files, "t/02-b.yaml", VARIABLES_SCHEMA)).toThrow(
    /^labs\/kinds\/exams\/t\/02-b.yaml:2:\d+: b: .*from/,
  );
  expect(() => numberedFiles(files, "t")).toThrow("another file has this number");
});

const SOURCE: GeneratedSource = {
  id: "exam/x",
  title: "Title",
  task: "Task",
  spec: {
    answer: "commands",
    cluster: { workers: 1, bootstrap: "minimal" },
    checks: [
      {
        id: "made",
        conditions: [{ object: "configmap/a" }, { object: "configmap/b", absent: true, message: "extra" }],
      },
    ],
  },
  text: { checks: { made: { title: "Made" } }, messages: { made: { expected: "a" }, extra: { expected: "no b" } } },
  solution: { commands: ["kubectl create configmap a"] },
  cases: {
    right: { refused: { commands: [] } },
    wrong: {
      own: { edits: { "commands.sh": "+kubectl create configmap b" }, fails: "made", message: "extra" },
      other: { commands: [], fails: "made", message: "extra" },
      accepted: { fails: "made" },
    },
  },
};

test("the trial objects to a refused right answer, an accepted wrong one, and one that fails for another reason", () => {
  const generated = assemble(SOURCE);
  expect(validateGeneratedLab(generated)).toEqual([]);
  expect(validateGeneratedLab(assemble({ ...SOURCE, task: "<<typo>>" }))).toEqual([
    expect.stringContaining("<<typo>>"),
  ]);
  const prepared = prepare(generated.lab);
  const tried = attemptsOf(generated).map((attempt) => gradeAttempt(generated, prepared, attempt));
  expect(tried.filter(({ isRight }) => !isRight).map(({ name }) => name)).toEqual(["refused", "other", "accepted"]);
});
