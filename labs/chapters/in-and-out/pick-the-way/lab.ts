import { advance, exec, type World } from "@workbook/engine";
import { predictsClasses } from "../../../checks/classes.ts";
import type { Evidence, Lab, Truth } from "../../../model/lab.ts";
import { QUIET_PLAY } from "../../../authoring/quiet-play.ts";
import { ADDRESSES, GRADED, OFFICE, valueAt } from "../cluster.ts";
import { solution } from "./solution.ts";
import { start } from "./start.ts";

const DOORS = ["cluster-ip", "node-port", "balancer", "ingress", "forward"] as const;
type Door = (typeof DOORS)[number];

/** Who gets through a door to the database, which speaks a protocol of its own, and whether the door tells names apart. */
interface Passage {
  readonly pod: boolean;
  readonly you: boolean;
  readonly colleague: boolean;
  readonly home: boolean;
  readonly byName: boolean;
}

/** What each wish asks of a door. */
const WISHES: Readonly<Record<string, Readonly<Record<string, (door: Passage) => boolean>>>> = {
  inside: {
    worker: ({ pod, colleague, home }) => pod && !colleague && !home,
    look: ({ you, pod, colleague, home }) => you && !pod && !colleague && !home,
  },
  office: {
    screen: ({ colleague, home }) => colleague && !home,
    tool: ({ colleague, home }) => colleague && !home,
  },
  outside: { game: ({ home }) => home, shops: ({ byName }) => byName },
};

export const pickTheWay: Lab = {
  id: "in-and-out/pick-the-way",
  version: 1,
  kind: "ordering",
  claims: ["000-73", "002-01", "002-03", "002-07"],
  cluster: OFFICE,
  graded: GRADED,
  seed: 364,
  files: start,
  setUp: [
    "kubectl apply -f apps.yaml -f doors.yaml",
    "kubectl wait --for=condition=Ready pod --all --timeout=60s",
    "kubectl rollout status deployment ingress-controller -n kube-system",
    "sleep 2",
  ],
  handIn: [],
  predictions: Object.entries(WISHES).map(([id, wishes]) => {
    return { id, kind: "classes", items: Object.keys(wishes), classes: DOORS };
  }),
  play: QUIET_PLAY,
  checks: [
    predictsClasses({
      id: "inside",
      points: 2,
      beliefs: [
        { id: "too-much", item: "look", answer: "node-port", misconception: "in-and-out/every-look-needs-a-service" },
      ],
    }),
    predictsClasses({
      id: "office",
      points: 2,
      beliefs: [
        { id: "not-routed", item: "*", answer: "cluster-ip", misconception: "in-and-out/cluster-ip-is-routed" },
      ],
    }),
    predictsClasses({
      id: "outside",
      points: 2,
      beliefs: [
        { id: "no-http", item: "game", answer: "ingress", misconception: "in-and-out/ingress-for-everything" },
        { id: "private", item: "*", answer: "node-port", misconception: "in-and-out/node-port-is-public" },
      ],
    }),
  ],
  truth,
  tells: [],
  diagnoses: [],
  solution,
  simulatedOnly: "answers",
};

/** Everybody tries every door; a wish is met by the doors that let through whom they should, and nobody else. */
function truth({ before }: Evidence): Truth {
  const world = advance(exec(before, "kubectl port-forward pod/tea 9000:5678 &").world, { for: 1000 });
  const passages = DOORS.map((door) => [door, passageOf(world, door)] as const);
  const fitting = (fits: (door: Passage) => boolean): readonly Door[] =>
    passages.filter(([, passage]) => fits(passage)).map(([door]) => door);
  return Object.fromEntries(
    Object.entries(WISHES).map(([id, wishes]) => {
      return [id, Object.fromEntries(Object.entries(wishes).map(([wish, fits]) => [wish, fitting(fits)]))];
    }),
  );
}

function passageOf(world: World, door: Door): Passage {
  const place = placeOf(world, door);
  const you = connects(world, "", place);
  const colleague = you && !place.startsWith("localhost");
  return {
    pod: connects(world, "kubectl exec client -- ", place),
    you,
    colleague,
    // Nobody at home has a way to the office's own addresses.
    home: colleague && !place.startsWith("192.168."),
    byName: ["tea", "coffee"].every((name) => textFor(world, name, place) === name),
  };
}

function placeOf(world: World, door: Door): string {
  switch (door) {
    case "cluster-ip":
      return `${valueAt(world, "service inside", "{.spec.clusterIP}")}:9000`;
    case "node-port":
      return "192.168.64.3:30900";
    case "balancer":
      return `${valueAt(world, "service balancer", "{.status.loadBalancer.ingress[0].ip}")}:9000`;
    case "ingress":
      return `${ADDRESSES[0]}:80`;
    case "forward":
      return "localhost:9000";
  }
}

/** The database says nothing to HTTP: whoever waits for its answer has got through, too. */
function connects(world: World, who: string, place: string): boolean {
  const { stdout, stderr } = exec(world, `${who}curl -sS -m 1 http://${place}`);
  return stdout.trim() === "tea" || stderr.includes("bytes received");
}

function textFor(world: World, name: string, place: string): string {
  const [host = "", port = ""] = place.split(":");
  return exec(
    world,
    `curl -s -m 1 --resolve ${name}.example:${port}:${host} http://${name}.example:${port}`,
  ).stdout.trim();
}
