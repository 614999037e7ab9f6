// Looking at the past and running a chapter's blocks must not cost the learner any work.
import { describe, expect, test } from "vitest";
import { CLEAR_SCREEN } from "../../src/runtime/console/draw.ts";
import { packMoment, readMoment, unpackMoment } from "../../src/runtime/protocol/moment.ts";
import type { ChapterStep, SessionFrame } from "../../src/runtime/protocol/session.ts";
import { type LocalSession, startLocal } from "../../src/worker/local.ts";

const LAB = "play/first-steps";

interface Terminal {
  readonly session: LocalSession;
  readonly frame: () => SessionFrame;
  /** Returns what the action prints. */
  readonly printed: (act: () => void) => string;
  readonly enter: (line: string) => string;
}

function terminalOf(session: LocalSession): Terminal {
  let screen = "";
  session.listen((output) => (screen = `${screen}${output}`.split(CLEAR_SCREEN).at(-1) ?? ""));
  const printed = (act: () => void): string => {
    screen = "";
    act();
    session.pass(1000);
    return screen;
  };
  return {
    session,
    frame: () => session.state().frame!,
    printed,
    enter: (line) => printed(() => session.command(line)),
  };
}

/** The ConfigMap `early` exists at the moment shown, and `late` only afterwards. */
function rewound(): Terminal {
  const terminal = terminalOf(startLocal(LAB));
  terminal.enter("kubectl create configmap early");
  const { now } = terminal.frame();
  terminal.session.pass(5000);
  terminal.enter("kubectl create configmap late");
  terminal.session.act({ kind: "crash-host", host: "worker-2" });
  terminal.session.pass(60_000);
  terminal.session.seek(now);
  return terminal;
}

async function reloaded({ session }: Terminal): Promise<Terminal> {
  return terminalOf(startLocal(LAB, {}, readMoment(JSON.stringify(await session.moment()))));
}

const LIST = "kubectl get configmaps -o name";

test("the commands that Apply takes back can be brought back, also after a second Apply and a reload", async () => {
  const files = { "a.yaml": "{ apiVersion: v1, kind: ConfigMap, metadata: { name: applied } }" };
  const terminal = terminalOf(startLocal(LAB, files));
  terminal.enter("kubectl create configmap mine");
  for (let round = 0; round < 2; round++) {
    terminal.session.rewind(0, "again");
    terminal.enter("kubectl apply -f a.yaml");
  }
  expect(terminal.enter(LIST)).not.toContain("mine");
  const { session, enter } = await reloaded(terminal);
  session.restoreReplaced(0);
  expect(enter(LIST)).toContain("configmap/mine");
});

test("a fault starts the clock as a command does, unless the learner has paused it", () => {
  const paces = [false, true].map((isPaused) => {
    const { session, frame } = terminalOf(startLocal(LAB));
    if (isPaused) session.setPace(0);
    session.act({ kind: "crash-host", host: "worker-2" });
    return frame().pace;
  });
  expect(paces).toEqual([1, 0]);
});

describe("at an earlier moment", () => {
  test.each([
    [["ls", "kubectl get configmaps -o name"], /^configmap\/early\nconfigmap\/kube-root-ca.crt\n$/],
    [["kubectl delete pod typo"], /NotFound/],
    [["cd /tmp", "pwd"], /^\/tmp\n$/],
    [["ssh worker-2", "hostname"], /^worker-2\n$/],
  ])("%j answers for that moment, and leaves the history as it is", async (lines, output) => {
    const { session, frame, enter } = rewound();
    const before = { moment: await session.moment(), frame: frame() };
    expect(lines.map(enter).at(-1)).toMatch(output);
    const { now, latest, typed, ended } = before.frame;
    expect(frame()).toMatchObject({ now, latest, typed, ended: ended + lines.length, isBusy: false });
    expect(await session.moment()).toEqual(before.moment);
    session.seek(latest);
    expect(frame().prompt).toBeUndefined();
    expect(enter("kubectl get configmap late -o name")).toBe("configmap/late\n");
  });

  test("a watch runs until Ctrl+C, or until another moment is shown", () => {
    const { session, frame, enter } = rewound();
    const { latest, ended } = frame();
    for (const stop of [() => session.interrupt(), () => session.seek(latest)]) {
      expect(enter("kubectl get nodes -w")).toContain("worker-2");
      expect(frame().isBusy).toBe(true);
      stop();
      expect(frame()).toMatchObject({ isBusy: false, latest });
    }
    expect(frame().ended).toBe(ended + 2);
  });

  test("files that are saved belong to the present too", () => {
    const { session, frame, enter } = rewound();
    const { now, latest } = frame();
    session.write("edited", "text\n");
    session.addFiles({ opened: "" }, { isSaved: true });
    expect(enter("cat edited")).toBe("text\n");
    enter("kubectl get configmaps -o name > names");
    expect(frame()).toMatchObject({ now, latest });
    expect(Object.keys(frame().files)).toEqual(["edited", "names", "opened"]);
  });

  test.each([
    [["kubectl create configmap other"]],
    [["cd /tmp", "sleep 0.5; sleep 1; kubectl create configmap other"]],
  ])("%j continues from there, without the files that were deleted since", async (lines) => {
    const { session, frame, enter } = terminalOf(startLocal(LAB, { deleted: "" }));
    session.catchUp(10_000);
    session.write("deleted", null);
    enter("kubectl create configmap late");
    session.seek(5000);
    lines.forEach(enter);
    expect(frame().now).toBe(frame().latest);
    expect(frame().files).toEqual({});
    const restored = terminalOf(startLocal(LAB, {}, await session.moment()));
    expect(restored.enter("kubectl get configmaps -o name")).toBe("configmap/kube-root-ca.crt\nconfigmap/other\n");
  });

  test.each<[string, (session: LocalSession) => void]>([
    ["command", (session) => session.command("kubectl create configmap other")],
    ["fault", (session) => session.act({ kind: "crash-host", host: "worker-1" })],
  ])("the history that a %s has replaced can be brought back, and so can the new one", async (_, change) => {
    const { session, frame, printed, enter } = rewound();
    const { now, latest } = frame();
    const read = async (): Promise<unknown> => [
      { ...(await session.moment()), replaced: undefined },
      session.state().log,
    ];
    const first = await read();
    printed(() => change(session));
    expect(frame().replaced).toEqual([{ from: now, to: latest }]);
    const second = await read();
    for (const expected of [first, second, first]) {
      session.restoreReplaced(0);
      expect(await read()).toEqual(expected);
    }
    expect(enter("kubectl get configmap late -o name")).toBe("configmap/late\n");
  });

  test("the way back survives reloads until it is dismissed, and stays out of links", async () => {
    const first = rewound();
    first.enter("kubectl create configmap other");
    const second = await reloaded(first);
    expect(second.frame().replaced).toEqual(first.frame().replaced);
    second.session.write("note", "newer\n");
    const third = await reloaded(second);
    third.session.restoreReplaced(0);
    expect(third.enter(LIST)).toBe("configmap/early\nconfigmap/kube-root-ca.crt\nconfigmap/late\n");
    expect(third.frame().files).toEqual({ note: "newer\n" });
    const fourth = await reloaded(third);
    fourth.session.restoreReplaced(0);
    expect(fourth.enter(LIST)).toBe("configmap/early\nconfigmap/kube-root-ca.crt\nconfigmap/other\n");
    expect(await fourth.session.moment({ isShared: true })).not.toHaveProperty("replaced");
    expect((await unpackMoment(await packMoment(await fourth.session.moment())))?.replaced).toBeUndefined();
    fourth.session.forgetReplaced(0);
    expect((await reloaded(fourth)).frame().replaced).toBeUndefined();
  });

  test("a second change in the past keeps the first history too, and the terminal shows the one that is brought back", async () => {
    const first = rewound();
    const { now } = first.frame();
    for (const name of ["second", "third"]) {
      first.session.seek(now);
      first.enter(`sleep 0.2; kubectl create configmap ${name}`);
      first.enter("kubectl create configmap again");
    }
    const { session, frame, printed, enter } = await reloaded(first);
    expect(frame().replaced).toHaveLength(2);
    expect(printed(() => session.restoreReplaced(1))).toBe(
      "$ kubectl create configmap early\nconfigmap/early created\n$ kubectl create configmap late\nconfigmap/late created\n",
    );
    expect(enter(LIST)).toBe("configmap/early\nconfigmap/kube-root-ca.crt\nconfigmap/late\n");
    session.forgetReplaced(0);
    expect(printed(() => session.restoreReplaced(0))).toContain("configmap/second created");
    expect(printed(() => session.restoreReplaced(0))).toContain("configmap/late created");
  });

  test("a damaged way back does not cost the cluster", async () => {
    const moment = await rewound().session.moment();
    expect(readMoment(JSON.stringify({ ...moment, replaced: { from: 1, moment: {} } }))).toEqual(moment);
  });

  test("a link leads to that moment", async () => {
    const { session, frame } = rewound();
    const { now, latest } = frame();
    const linked = terminalOf(startLocal(LAB, {}, await session.moment({ isShared: true })));
    expect(linked.frame()).toMatchObject({ latest: now, isReplayDifferent: false });
    expect(linked.enter("kubectl get configmap late")).toContain("NotFound");
    expect(frame()).toMatchObject({ now, latest });
  });
});

describe("a chapter's Run button", () => {
  const steps: readonly ChapterStep[] = [
    { kind: "file", name: "note", text: "first\n" },
    { kind: "commands", lines: ["cat note"] },
    { kind: "commands", lines: ["kubectl create configmap text"] },
    { kind: "file", name: "note", text: "second\n" },
    { kind: "commands", lines: ["cat ./note"] },
    { kind: "commands", lines: ["head note"] },
  ];
  const start = (): Terminal & { readonly run: (block: number) => string } => {
    const terminal = terminalOf(startLocal(LAB));
    return { ...terminal, run: (block) => terminal.printed(() => terminal.session.follow(steps, block)) };
  };

  test("repeats an earlier block beside the reader's own work, with the text's files", () => {
    const { frame, enter, run } = start();
    run(5);
    enter("echo mine > mine.yaml; kubectl create configmap mine");
    for (const block of [2, 2]) expect(run(block)).toBe("$ cat note\nfirst\n");
    expect(run(6)).toBe("$ head note\nsecond\n");
    expect(frame().files["mine.yaml"]).toBe("mine\n");
    expect(enter("kubectl get configmap mine -o name")).toBe("configmap/mine\n");
  });

  test("keeps a fault, and the history after the moment shown", async () => {
    const { session, run } = start();
    run(3);
    session.act({ kind: "crash-host", host: "worker-2" });
    session.pass(5000);
    session.seek(0);
    run(2);
    expect((await session.moment())?.inputs.map(({ kind }) => kind)).toContain("fault");
  });

  test("keeps the reader's version of a file that the text replaces", () => {
    const { session, frame, run } = start();
    run(2);
    session.write("note", "mine\n");
    expect(run(5)).toMatch(/second\n$/);
    session.write("note", "mine too\n");
    expect(run(2)).toMatch(/mine too\n$/);
    expect(frame().files).toEqual({ note: "mine too\n", "note.bak": "mine\n" });
  });
});

test("a file that is too large to save can be replaced and deleted, and stays out of the moment", async () => {
  const { session, frame, enter } = terminalOf(startLocal(LAB));
  for (const text of ["first large", "second large"]) session.addFiles({ a: text, b: text }, { isSaved: false });
  enter("rm a");
  expect(frame().unsavedFiles).toEqual({ b: "second large" });
  expect(JSON.stringify(await session.moment())).not.toContain("large");
});
