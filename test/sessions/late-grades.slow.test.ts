import { grade, labOf, prepare, starterOf } from "@workbook/labs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { openLiveLab } from "../labs/live-lab.ts";

const LOOK = "kubectl get pods";

const LABS = {
  "first-steps/run-a-pod": [
    "kubectl run greeter --image=httpd:2.4",
    "kubectl delete pod leftover",
    "kubectl delete pod shop",
  ],
  "services/fix-a-service": ["kubectl create configmap note"],
  "images/first-image": ["kubectl create configmap note"],
};

const actions = fc.array(
  fc.tuple(
    fc.constantFrom("edit", "edit", "apply", "command", "command", "undo", "reload", "grade", "grade"),
    fc.nat(11),
  ),
  { minLength: 14, maxLength: 24 },
);

test.each(Object.entries(LABS))(
  "%s never shows or stores an outdated result, and loses no work",
  async (id, changes) => {
    const lab = labOf(id)!;
    const prepared = prepare(lab);
    const lines = [LOOK, ...changes];
    const starter = starterOf(lab).files;
    const broken = Object.fromEntries(Object.keys(starter).map((path) => [path, "a: [\n"]));
    const versions = [starter, { ...starter, ...lab.solution.files }, broken];
    let storedCount = 0;
    const property = fc.property(actions, async (steps) => {
      let live = openLiveLab(lab);
      let files = starter;
      let commands: readonly string[] = [];
      // The grades of a page that has been closed still finish.
      const late: (() => void)[] = [];
      const perform = {
        edit: (choice: number) => live.sync.replace({ ...live.sync.files(), ...(files = versions[choice % 3]!) }),
        apply: () => (lab.takesCommands ? undefined : live.loop.apply()),
        command: (choice: number) => {
          const line = lines[choice % lines.length]!;
          commands = lab.takesCommands ? [...commands, line] : [];
          live.type(line);
        },
        undo: () => {
          const { commandToUndo = "", commands: known } = live.loop.state();
          const undone = known.findLastIndex(({ line, effect }) => line === commandToUndo && effect === "changed");
          const isKept = (at: number) => at < undone || (at > undone && known[at]?.effect === "changed");
          commands = undone < 0 ? commands : commands.filter((_, at) => isKept(at));
          live.loop.undo();
        },
        reload: () => {
          live.close();
          live = openLiveLab(lab, live.stored);
        },
        grade: (choice: number) => late.splice(-1 - (choice % 3), 1)[0]?.(),
      };
      for (const [action, choice] of steps) {
        perform[action](choice);
        await live.deliver();
        late.push(...live.grades.splice(0));
        const { result, isOutdated } = live.loop.state();
        const work = live.work();
        expect([work.files, work.commands.filter((line) => lines.includes(line))]).toEqual([files, commands]);
        if (result !== undefined && !isOutdated) expect(result.submission).toEqual(work);
      }
      if (lab.takesCommands) live.type(LOOK);
      else live.loop.apply();
      await live.finish();
      for (const reply of late.toReversed()) {
        reply();
        await live.finish();
      }
      const { points, digest } = grade(lab, live.work(), { prepared });
      expect(live.loop.state()).toMatchObject({ isOutdated: false, result: { final: { points, digest } } });
      for (const { graded, present } of live.stored.grades) expect(graded).toEqual(present);
      live.close();
      storedCount += live.stored.grades.length;
    });
    await fc.assert(property, { seed: 1, numRuns: 8, endOnFailure: true });
    expect(storedCount).toBeGreaterThan(0);
  },
);
