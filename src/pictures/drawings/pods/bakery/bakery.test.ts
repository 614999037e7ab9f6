import { exec, type World } from "@workbook/engine";
import { labOf, type PictureOptions, prepare } from "@workbook/labs";
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { inlineLab } from "../../../../../test/labs/inline-lab.ts";
import { liveDrawing } from "../../../worker/lab-picture/live.ts";
import type { DrawingProps, Handles } from "../../contract.ts";
import { Drawing } from "./drawing.tsx";
import type { Bakery } from "./model.ts";

type Options = PictureOptions["bakery"];

const { lab } = inlineLab("bakery", "answer: commands\ncluster: { workers: 1 }");
const { start } = prepare(lab);
const SHOP = { name: "shop", image: "workbook.example/bakery-shop:1.0" };
const BAKER = { name: "baker", image: "workbook.example/baker:1.0" };
const CALL: Options = { orders: ["cake"], show: ["ports"] };
const RACE: Options = { orders: ["coffee"], show: ["ports", "race"] };
const VOLUME: Options = { orders: ["bread"], show: ["volume", "restarts"] };
const SIGNAL: Options = { orders: ["cake"], show: ["processes"] };
const MEMORY: Options = { orders: ["bread"], show: ["memory"] };
const SANDBOX: Options = { orders: ["coffee"], show: ["sandbox"] };
const NODES: Options = { orders: ["coffee"], show: ["nodes"] };

function podOf(spec: object, name = "bakery"): string {
  return JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name }, spec });
}

function withEnv(container: object, variables: Record<string, string>): object {
  return { ...container, env: Object.entries(variables).map(([name, value]) => ({ name, value })) };
}

function started(manifest: string, command = "sleep 8"): World {
  const { world } = exec(start, `kubectl apply -f - <<'END'\n${manifest}\nEND`);
  return exec(world, `kubectl wait --for=condition=Ready pod --all --timeout=15s; ${command}`).world;
}

function draw(worlds: readonly World[], options: Options, handles: Partial<DrawingProps<Bakery, Options>> = {}) {
  const { snapshot, showsTrouble } = liveDrawing({ ...lab, picture: { view: "bakery", ...options } }, worlds)!;
  const data = snapshot.pictures[0] as Bakery;
  const size = { width: 540, height: 352 };
  const props = { data, options, snapshot, share: 1, speed: 0, size, onClick: () => undefined, ...handles };
  return { ...data, isWon: !showsTrouble, markup: renderToStaticMarkup(createElement(Drawing, props)) };
}

test.each([
  ["baker:81", undefined, "bad address"],
  ["localhost:82", 82, "refused"],
  ["localhost", 80, "404"],
  ["bakery:81", 81, "fresh cake"],
])("a call to %s", (address, port, text) => {
  const world = started(podOf({ containers: [withEnv(SHOP, { BAKER: address }), BAKER] }));
  expect(draw([world], CALL)).toMatchObject({ call: { port }, markup: expect.stringContaining(text) });
});

test("only the parts that a level binds can be operated", () => {
  const clickOf: Handles["clickOf"] = ({ name }) => (name === "localhost" ? "value: localhost" : undefined);
  expect(draw([start], CALL, { clickOf }).markup.match(/role="button"/g)).toHaveLength(1);
  expect(draw([start], CALL).markup).not.toContain("localhost");
  const controls = { port: { label: "Port", value: 80, min: 80, max: 81 } };
  const handles = { controls, settings: { port: 81 }, onSet: () => undefined };
  expect(draw([start], RACE, handles).markup).toContain('aria-valuenow="81"');
  expect(draw([start], RACE).markup).not.toContain("slider");
});

test.each([CALL, RACE, VOLUME, SIGNAL, MEMORY, SANDBOX, NODES])("$show is not won without a Pod", (options) => {
  expect(draw([start], options)).toMatchObject({ isWon: false, markup: expect.stringContaining("no Pod") });
});

test.each([
  ["0", "shop"],
  ["5", "baker"],
])("if the baker asks for port 80 after %s s, %s is refused", (seconds, loser) => {
  const containers = [withEnv(SHOP, { DELAY: "4" }), withEnv(BAKER, { PORT: "80", DELAY: seconds })];
  const drawn = draw([started(podOf({ containers }))], RACE);
  expect(drawn).toMatchObject({ isWon: loser === "shop", [loser]: { state: "refused", port: 80 } });
});

test("a file arrives where the volume is mounted, and is lost only with its Pod", () => {
  const mounting = (container: object, mountPath: string) => ({
    ...container,
    volumeMounts: [{ name: "tray", mountPath }],
  });
  const manifestOf = (path: string) =>
    podOf({ volumes: [{ name: "tray", emptyDir: {} }], containers: [mounting(SHOP, path), mounting(BAKER, "/oven")] });
  expect(draw([started(manifestOf("/in/"))], VOLUME)).toMatchObject({ isWon: false, bread: { mountPath: "/in" } });
  const world = started(manifestOf("/shelf"), "kubectl exec bakery -c baker -- sh -c 'echo burnt > /oven/bread'");
  const after = (command: string) => draw([world, exec(world, `${command}; sleep 5`).world], VOLUME);
  expect(after("kubectl exec bakery -c baker -- kill 1")).toMatchObject({
    isNewPod: false,
    baker: { restarts: 1 },
    orders: [{ quality: "burnt" }],
  });
  expect(after(`echo '${manifestOf("/shelf")}' | kubectl replace --force -f -`)).toMatchObject({
    isNewPod: true,
    isWon: true,
  });
});

test.each([
  [false, "kill -HUP 1", "baker", false],
  [false, "pkill -HUP nginx", undefined, false],
  [true, "kill -HUP 1", "pause", false],
  [true, "kill -1 7", "shop", true],
  [true, "kill -s 1 7", "shop", true],
  [true, "kill -HUP $(pidof nginx) && sleep 1", "shop", true],
  [true, "kill -HUP $(pgrep nginx | head -n 1)", "shop", true],
  [true, "kill -s 1 $(pidof nginx)", "shop", true],
  [true, "kill -s HUP 1", "pause", false],
  [true, "kill 7", "shop", false],
  [true, "pkill nginx", "shop", false],
  [true, "pkill -HUP nginx", "shop", true],
])("with shareProcessNamespace: %s, `%s` reaches %s", (shareProcessNamespace, command, receiver, isWon) => {
  const containers = [
    { ...SHOP, image: "nginx:1.27" },
    { ...BAKER, command: ["sh", "-c", `sleep 5; ${command}; sleep 1d`] },
  ];
  const configure = `kubectl exec bakery -c shop -- sh -c 'echo "server { return 200 fresh; }" > /etc/nginx/conf.d/default.conf'; sleep 8`;
  const world = started(podOf({ shareProcessNamespace, containers }), configure);
  expect(draw([world], SIGNAL)).toMatchObject({ signal: { receiver }, isWon });
});

test.each([
  ["1", "running", "requests 1000m"],
  ["64", "pending", "Pending: no node"],
])("a sidecar that requests %s CPUs leaves the shop %s", (cpu, state, text) => {
  const world = started(podOf({ containers: [SHOP, { ...BAKER, resources: { requests: { cpu } } }] }));
  expect(draw([world], NODES)).toMatchObject({ shop: { state }, markup: expect.stringContaining(text) });
});

test("shared memory counts only within one Pod", () => {
  const shop = withEnv(SHOP, { SHELF: "/dev/shm" });
  const baker = withEnv(BAKER, { OVEN: "/dev/shm" });
  const drawn = (...pods: readonly string[]) => draw([started(pods.join("\n"))], MEMORY);
  const apart = (hostIPC: boolean) =>
    drawn(podOf({ hostIPC, containers: [shop] }), podOf({ hostIPC, containers: [baker] }, "annex"));
  expect(apart(false)).toMatchObject({ baker: { hostname: "annex" }, orders: [{ quality: "missing" }] });
  expect(apart(true)).toMatchObject({ isWon: false, orders: [{ quality: "fresh" }] });
  expect(drawn(podOf({ containers: [shop, baker] }))).toMatchObject({ isWon: true, baker: { hostname: "bakery" } });
});

test.each([
  ["/tmp/bakery", "/tmp", "hostname: ?"],
  ["/dev/shm", "/dev/shm", "hostname: ?"],
  ["/dev/shm/baker/", "/dev/shm", "IPC namespace"],
  ["/dev/shm/bakery", "/dev/shm", "hostname: bakery"],
])("a shop that sells from %s has chosen %s, and the picture says %s", (shelf, directory, text) => {
  const manifest = labOf("pods/move-back-in")!.solution.files["bakery.yaml"]!.replace("/dev/shm/bakery", shelf);
  const { memory, markup } = draw([started(manifest)], MEMORY);
  expect(memory).toMatchObject({ directory, directories: [false, true, false].map((isShared) => ({ isShared })) });
  expect(markup).toContain(text);
});

test.each([
  ["800m", false],
  ["1500m", true],
])("a shop that requests %s is drawn with enough CPU: %s", (cpu, isEnough) => {
  const { picture } = labOf("pods/room-for-a-sidecar")!;
  const world = started(podOf({ containers: [{ ...SHOP, resources: { requests: { cpu } } }] }));
  const { placement, markup, isWon } = draw([world], { ...(picture as unknown as Options), ...NODES });
  expect([placement?.shortOfCpu, isWon]).toEqual([isEnough ? undefined : "shop", isEnough]);
  expect(markup).toContain("needs 1500m");
});

test.each([
  [["coffee"], 1, ["met", "open", "open"]],
  [["coffee"], 0.5, ["open", "open", "open"]],
  [[], 1, ["open", "open", "open"]],
])("with the checks %j passed, and the share %s played, the goals are %j", (passed, share, goals) => {
  const world = started(podOf({ containers: [SHOP, BAKER] }));
  const options: Options = { orders: ["coffee", "cake", "bread"], show: ["ports"] };
  const { markup } = draw([world], options, { share, verdict: { isSolved: false, passed } });
  expect(markup.match(/(?<=data-goal=")\w+/g)).toEqual(goals);
});
