// `node test/templating/run.ts incidents|exams …`: the long trial of generated labs.
const [family = "", ...args] = process.argv.slice(2);

if (["incidents", "exams"].includes(family)) {
  const { run } = (await import(`./${family}.ts`)) as { run: (args: readonly string[]) => number | Promise<number> };
  process.exitCode = await run(args);
} else {
  console.error("Usage: node test/templating/run.ts incidents|exams [OPTIONS]");
  process.exitCode = 2;
}
