// Reads the `explorable` blocks of the chapters, checks them, and computes their first frames.
import { holds, listDrawings, pictureErrors, requireVariable, variablesIn } from "@workbook/labs";
import { type ClusterView, parseYaml } from "@workbook/engine";
import { needsEngineToPlay } from "../../pictures/explorable/explorable-display.ts";
import { fillTemplate, listMoves, rangeOf, settingsOf, valuesOf } from "../../pictures/explorable/explorable-rules.ts";
import type {
  Explorable,
  ExplorableCard,
  ExplorableEntry,
  Snapshot,
  Values,
} from "../../runtime/protocol/explorable.ts";
import { VIEW_OPTIONS, type ViewName } from "../../runtime/protocol/view-request.ts";
import { createRequestHandler } from "../../pictures/worker/explorable/request-handler.ts";
import { blocksOf } from "./chapter-blocks.ts";
import type { FigureSource } from "./figure-sources.ts";
import { ANY, BOOLEAN, byName, list, mapping, NUMBER, schemaProblems, TEXT, TONE } from "../site/block-schema.ts";

const CONTROL = mapping(["label"], {
  label: TEXT,
  value: ANY,
  min: NUMBER,
  max: NUMBER,
  step: NUMBER,
  format: TEXT,
  add: TEXT,
  inPicture: BOOLEAN,
  inOldLinks: ANY,
  playsFrom: NUMBER,
  options: list(mapping([], { value: ANY, label: TEXT, set: ANY })),
  enter: list(ANY),
  leave: list(ANY),
});

const ACTION = mapping(["label", "steps"], { label: TEXT, when: TEXT, steps: list(ANY) });

const SCHEMA = mapping(["id", "title", "alt"], {
  id: TEXT,
  title: TEXT,
  caption: TEXT,
  alt: TEXT,
  inline: BOOLEAN,
  handle: TEXT,
  names: byName(TEXT),
  cluster: ANY,
  seed: NUMBER,
  reveal: NUMBER,
  controls: byName(CONTROL),
  setup: list(ANY),
  run: list(ANY),
  seconds: NUMBER,
  repeatsFrom: NUMBER,
  speed: NUMBER,
  hurry: mapping(["when", "speed"], { when: TEXT, speed: NUMBER }),
  buttons: byName(ACTION),
  clicks: byName(list(ACTION)),
  pictures: list({ ...mapping(["view"], { view: TEXT }), additionalProperties: true }),
  read: byName(TEXT),
  readouts: list(mapping(["label", "value"], { label: TEXT, value: TEXT, bad: TEXT })),
  results: list(mapping(["text"], { when: TEXT, tone: TONE, text: TEXT })),
});

const STEP_SCHEMA = mapping([], {
  if: TEXT,
  command: TEXT,
  apply: ANY,
  waitMillis: ANY,
  background: TEXT,
  path: TEXT,
  text: TEXT,
  faults: list(ANY),
  stop: list(TEXT),
  restart: list(TEXT),
  disconnect: mapping([], { these: list(TEXT), from: list(TEXT) }),
  requests: mapping(["pod"], { pod: TEXT, port: ANY, count: ANY, everyMillis: ANY, keepAlive: ANY }),
});

/** Such as `<<podOf/web>>`, which a shell would take for a here-document. */
const LAB_PLACEHOLDER = /<<\w+\/[^<>]+>>/;

const CONTROLS_MAX = 4;
const INLINE_SETTINGS_MAX = 4;
/** The build runs each setting, and the page loads them all. */
const HANDLE_SETTINGS_MAX = 12;
const NAME_COLORS = ["blue", "teal", "pink", "orange", "violet"];

export interface DeclaredExplorable {
  readonly spec: Explorable;
  /** The id of its page. */
  readonly page: string;
  /** The English block, whose runs a translation usually shares. */
  readonly source: string;
  /** Runs the figure. */
  readonly makeCard: () => ExplorableCard;
  readonly entry: ExplorableEntry;
}

/**
 * Returns every explorable of the book, in reading order. Throws an error with the file and line of a mistake. A
 * translation reuses the runs in `english`.
 */
export function readExplorables(
  pages: readonly FigureSource[],
  english: readonly DeclaredExplorable[] = [],
  simulate: (text: string) => ExplorableCard = (text) => cardOf(readExplorable(text)),
): readonly DeclaredExplorable[] {
  const ids = new Set<string>();
  return pages.flatMap((page) =>
    blocksOf(page.text)
      .filter(({ language }) => language === "explorable")
      .map((block) => {
        const place = `${page.file}:${block.line}`;
        const spec = withPlace(place, () => readExplorable(block.text));
        const { id, caption = "" } = spec;
        if (ids.has(id)) throw new Error(`${place}: another explorable has the id "${id}"`);
        ids.add(id);
        const original = english.find(({ entry }) => entry.id === id);
        const { title, path } = page;
        return {
          spec,
          page: page.id,
          source: original?.source ?? block.text,
          makeCard: () => withPlace(place, () => reusedCard(spec, original?.makeCard()) ?? simulate(block.text)),
          entry: { id, title: spec.title, caption, chapter: { title, path } },
        };
      }),
  );
}

function withPlace<Result>(place: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    throw new Error(`${place}: ${error instanceof Error ? error.message : String(error)}`, { cause: error });
  }
}

export function readExplorable(text: string): Explorable {
  const parsed = parseYaml(text);
  if (parsed.kind !== "documents") throw new Error(`line ${parsed.error.line} of the block: ${parsed.error.message}`);
  const spec = (parsed.documents[0]?.value ?? {}) as unknown as Explorable;
  const malformed = schemaProblems(spec, SCHEMA, "explorable");
  const problems = malformed.length > 0 ? malformed : [...stepProblems(spec), ...designProblems(spec)];
  if (problems.length > 0) throw new Error(problems.join("; "));
  return spec;
}

function stepProblems({
  setup = [],
  run = [],
  controls = {},
  buttons = {},
  clicks = {},
}: Explorable): readonly string[] {
  return [
    ...setup,
    ...run,
    ...Object.values(controls).flatMap(({ enter = [], leave = [] }) => [...enter, ...leave]),
    ...[...Object.values(buttons), ...Object.values(clicks).flat()].flatMap(({ steps }) => steps),
  ].flatMap((step) => {
    const [labName] = LAB_PLACEHOLDER.exec(JSON.stringify(step)) ?? [];
    if (labName !== undefined) return [`${labName} works only in labs`];
    if (typeof step === "string") return [];
    const problems = schemaProblems(step, STEP_SCHEMA, "a step");
    if (problems.length > 0) return problems;
    const keys = Object.keys(step);
    if (keys.includes("path") !== keys.includes("text")) return ["path and text need each other"];
    const actions = keys.filter((key) => key !== "if" && key !== "text");
    return actions.length === 1 ? [] : [`a step does one thing, but this has ${keys.join(", ")}`];
  });
}

type Rule = readonly [isSatisfied: boolean, problem: string];

function repeatRule({ repeatsFrom = 0 }: Explorable): Rule {
  return [repeatsFrom >= 0 && repeatsFrom < 1, "repeatsFrom must be at least 0 and less than 1"];
}

function inlineRules(spec: Explorable): readonly Rule[] {
  const controls = Object.values(spec.controls ?? {});
  const settingsMax = spec.handle === undefined ? INLINE_SETTINGS_MAX : HANDLE_SETTINGS_MAX;
  return [
    [!needsEngineToPlay(spec), "an inline figure can be neither live nor a run of one of the book's views"],
    [
      controls.length <= 1 && controls.flatMap(rangeOf).length <= settingsMax,
      `an inline figure has at most one control, with up to ${settingsMax} settings`,
    ],
  ];
}

function handleRules({ handle, inline, controls = {}, caption, seconds, readouts }: Explorable): readonly Rule[] {
  if (handle === undefined) return [[caption !== undefined, "an explorable without a handle needs a caption"]];
  return [
    [inline === true, "a figure with a handle must be inline"],
    [controls[handle]?.min !== undefined, `the handle "${handle}" must name a control with min and max`],
    [(caption ?? seconds ?? readouts) === undefined, "a figure with a handle has no caption, seconds or readouts"],
  ];
}

function designProblems(spec: Explorable): readonly string[] {
  const { id, buttons, clicks, speed, inline = false } = spec;
  const { pictures = [], results = [] } = spec as Partial<Explorable>;
  const controls = Object.entries(spec.controls ?? {});
  const count = controls.length + Object.keys(buttons ?? {}).length;
  const inPicture = controls.filter(([, control]) => control.inPicture === true).length;
  const needsLiveCluster = (buttons ?? clicks ?? controls.find(([, { enter }]) => enter !== undefined)) !== undefined;
  const rules: readonly Rule[] = [
    [/^[a-z][a-z\d-]*$/.test(id), "the id may have only lowercase letters, digits and hyphens"],
    [
      (count >= 1 || inline) && count - inPicture <= CONTROLS_MAX,
      `an explorable has 1 to ${CONTROLS_MAX} controls and buttons`,
    ],
    [
      controls.every(([name]) => name !== "presses"),
      "presses counts the buttons' presses, so it cannot name a control",
    ],
    repeatRule(spec),
    ...handleRules(spec),
    [
      Object.values(spec.names ?? {}).every((color) => NAME_COLORS.includes(color)),
      `the colors of names are ${NAME_COLORS.join(", ")}`,
    ],
    ...(inline ? inlineRules({ ...spec, pictures }) : []),
    [pictures.length > 0, "an explorable needs pictures"],
    [results.length > 0 && results.at(-1)?.when === undefined, "the last of the results must have no condition"],
    [!needsLiveCluster || speed !== undefined, "buttons, clicks and enter need a running cluster; add speed"],
    ...controls.map(
      ([name, control]) => [rangeOf(control).includes(control.value), `${name} cannot be ${control.value}`] as const,
    ),
  ];
  const drawings = listDrawings();
  const viewNames = [...Object.keys(drawings), ...Object.keys(VIEW_OPTIONS)];
  const pictureProblems = pictures.flatMap(({ view, ...pictureOptions }) => {
    if (!viewNames.includes(view)) return [`there is no view "${view}"; the views are ${viewNames.join(", ")}`];
    const options = ["height", ...(drawings[view] ?? VIEW_OPTIONS[view as ViewName])];
    const unknown = Object.keys(pictureOptions).filter((option) => !options.includes(option));
    return unknown.map((option) => `the ${view} view has no option "${option}"; its options are ${options.join(", ")}`);
  });
  return [...rules.flatMap(([isSatisfied, problem]) => (isSatisfied ? [] : [problem])), ...pictureProblems];
}

/** The values of a drawing's options can be checked only once the settings are filled in. */
function checkOptions(spec: Explorable): void {
  for (const { height: _height, ...picture } of fillTemplate(spec.pictures, valuesOf(spec, settingsOf(spec, {})))) {
    if (Object.hasOwn(VIEW_OPTIONS, picture.view)) continue;
    // A figure's steps start its clients, so their names are not known here.
    const [error] = pictureErrors(picture, { traffic: stringsIn(picture) });
    if (error !== undefined) throw new Error(`${[picture.view, ...error.path].join(".")}: ${error.message}`);
  }
}

export function cardOf(spec: Explorable): ExplorableCard {
  checkOptions(spec);
  const handleRequest = createRequestHandler();
  const begin = (overrides: Values): Snapshot =>
    handleRequest({ kind: "begin", spec, settings: settingsOf(spec, overrides), share: 1 });
  const first = begin({});
  checkNames(spec, first.values);
  if (spec.seconds !== undefined && needsEngineToPlay(spec))
    return { spec, first, opening: handleRequest({ kind: "look", share: 0 }) };
  if (spec.inline !== true) return { spec, first };
  const otherRuns = listMoves(spec.controls)
    .filter(([name, value]) => value !== spec.controls?.[name]?.value)
    .map(([name, value]) => begin({ [name]: value }));
  return { spec, first, otherRuns };
}

function stringsIn(value: unknown): readonly string[] {
  if (typeof value === "string") return [value];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}

/** A translation can reuse the English runs, unless one of the options that it translates is in a picture's data. */
function reusedCard(spec: Explorable, english: ExplorableCard | undefined): ExplorableCard | undefined {
  if (english === undefined) return undefined;
  const kept = new Set(stringsIn(spec.pictures));
  const drawn = new Set(stringsIn(english.first.pictures));
  if (stringsIn(english.spec.pictures).some((text) => !kept.has(text) && drawn.has(text))) return undefined;
  const values = { ...english.first.values, ...valuesOf(spec, settingsOf(spec)) };
  checkNames(spec, values);
  return { ...english, spec, first: { ...english.first, values } };
}

/** Throws if a condition or a text refers to an unknown value. */
function checkNames(spec: Explorable, values: Values): void {
  const { results, readouts = [], buttons = {}, hurry } = spec;
  const conditional = [...results, ...Object.values(buttons), ...(hurry === undefined ? [] : [hurry])];
  const conditions = [...conditional.map(({ when }) => when), ...readouts.map(({ bad }) => bad)];
  for (const condition of conditions) holds(condition, values);
  const texts = [...results.map(({ text }) => text), ...readouts.map(({ value }) => value)];
  for (const name of variablesIn(texts)) requireVariable(name, values);
}

const FILM_STEP_MILLIS = 250;

/** Records a live explorable whose first picture is the cluster. Each frame keeps only the requests that are new in it. */
export function recordedCardOf(spec: Explorable, seconds: number): ExplorableCard {
  const handleRequest = createRequestHandler();
  handleRequest({ kind: "begin", spec, settings: settingsOf(spec), share: 1 });
  const film = Array.from({ length: (seconds * 1000) / FILM_STEP_MILLIS }, () => {
    const snapshot = handleRequest({ kind: "pass", millis: FILM_STEP_MILLIS });
    const cluster = snapshot.pictures[0] as ClusterView;
    const requests = cluster.requests.filter(({ at }) => cluster.now - at <= 2 * FILM_STEP_MILLIS);
    return { ...snapshot, pictures: [{ ...cluster, requests }] };
  });
  // The first frame has the output of the first command.
  return { spec, film, first: { ...cardOf(spec).first, commands: film[0]?.commands ?? [] } };
}
