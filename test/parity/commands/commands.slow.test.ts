// Command lines from the help of real programs (commands/record.ts). A line that the real program accepts must have the same effect here, or be reported as not
// simulated. A line that it refuses must not succeed.
import { readFileSync } from "node:fs";
import { boot, exec, kubeadmCluster, workers } from "@workbook/engine";
import { expect, test } from "vitest";
import { effectOf, FAMILIES, type Family, RECORDINGS } from "./families.ts";

const sections = readFileSync(RECORDINGS, "utf8")
  .split(/^== /m)
  .slice(1)
  .map((section) => {
    const [name = "", ...rows] = section.trimEnd().split("\n");
    return { name, rows: rows.map((row) => /^(.*?)\t(\d+)(?:\t(.*))?$/.exec(row)?.slice(1) ?? []) };
  });

const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
const MARK = "\n@@@";

/** What cobra prints for a line that it cannot parse. */
const USAGE_ERROR = /unknown (?:shorthand )?(?:flag|command)|invalid (?:argument|subcommand)|needs an argument/;

/** The real programs refuse these lines, and the simulation runs them. */
const LENIENT =
  /^ip route show table 7$|^xargs --max-l|^iptables .*(?:-ptcp|--source=)|^openssl req .* -(?:config ca.crt|extensions x)$/;

function runner(name: string, { setUp, state = "", isParsedOnly }: Family) {
  const onNode = (script: string): string => {
    const inside = name.startsWith("network") ? `ip netns exec t bash -c ${quoted(script)}` : script;
    return `ssh ${isParsedOnly === true ? "control-plane" : "worker-1"} ${quoted(`cd /tmp; ${inside}`)}`;
  };
  const booted = boot(isParsedOnly === true ? kubeadmCluster(2) : workers(1), { seed: 1 });
  const { world } = exec(exec(booted, "ssh worker-1 ip netns add t").world, onNode(setUp));
  return (line: string) => {
    const limited =
      isParsedOnly === true
        ? `timeout 1 ${onNode(line)}; printf '${MARK}%s${MARK}' $?`
        : onNode(`${line}\nc=$?; printf '${MARK}%s${MARK}' $c; [ $c = 0 ] || exit\n${state}`);
    const { stdout, stderr } = exec(world, limited);
    const [printed = "", code = "-1", after = ""] = stdout.split(MARK);
    return { printed, code, after, stderr };
  };
}

test("there are at least 1,000 lines that the real programs accept", () => {
  expect(sections.flatMap(({ rows }) => rows.filter(([, code]) => code === "0")).length).toBeGreaterThanOrEqual(1000);
});

test.each(sections)("$name", ({ name, rows }) => {
  const family = FAMILIES[name] as Family;
  const run = runner(name, family);
  const before = run(":").after;
  const counts = { right: 0, "not simulated": 0, refused: 0 };
  const wrong = rows.flatMap(([line = "", realCode, realEffect = ""]) => {
    const { printed, code, after, stderr } = run(line);
    const isAccepted = family.isParsedOnly === true ? !USAGE_ERROR.test(stderr) : code === "0";
    const effect = effectOf(family, printed, [before, after]);
    if (/not (?:simulated|modelled)/.test(stderr)) counts["not simulated"] += Number(realCode === "0");
    else if (realCode !== "0" && (!isAccepted || LENIENT.test(line))) counts.refused += 1;
    else if (realCode === "0" && isAccepted && effect === realEffect) counts.right += 1;
    else return [`${line}\n  real ${realCode} ${realEffect}\n  here ${code} ${effect} ${stderr.trim().slice(0, 200)}`];
    return [];
  });
  if (process.env["RECORDINGS"] !== undefined)
    process.stdout.write(`${name}: ${rows.length} lines, ${JSON.stringify(counts)}\n`);
  expect(wrong.join("\n")).toBe("");
  // Refusing everything would pass as well.
  expect(counts.right).toBeGreaterThan(rows.length / 10);
});
