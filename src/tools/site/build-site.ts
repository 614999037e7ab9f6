// The program that build.mjs runs. It bundles each language, simulates in reading order, and renders the pages last, because they show the results.
// `npm start` serves a language as soon as it is bundled, and exchanges the messages of unfinished-site.d.mts with this program.
import { join, relative } from "node:path";
import { inspect } from "node:util";
import { removePath } from "../../disk/files.mjs";
import { ROOT } from "../../lab-files/chapters.ts";
import { openSimulationQueue, THREADS_MAX, uncached } from "../site-data/simulation-threads.ts";
import { prepareSiteData, type LocalizedSite } from "../site-data/site-data.ts";
import { makeDataWriter } from "./data-writer.ts";
import { bundleClient, bundleRenderer, loadLanguage, renderPages } from "./docusaurus-steps.ts";
import { emptyPage } from "./empty-page.ts";
import { finishLanguage, shareAssets, writeServiceWorker } from "./finish-site.ts";
import { siteLanguages } from "./site-languages.ts";
import type { BuildMessage } from "./unfinished-site.d.mts";

const BUILD = join(ROOT, "build");

const queue = openSimulationQueue();
const writer = makeDataWriter(BUILD, queue);

process.on("message", (path: string) => void writer.request(path).then(() => send({ kind: "answered", path })));
// Without its parent, a build would go on unnoticed, and overwrite the files of the next one.
process.on("disconnect", () => process.exit(1));
process.on("unhandledRejection", fail);
buildSite().then(() => process.exit(0), fail);

async function buildSite(): Promise<void> {
  const languages = siteLanguages();
  // The parent may have ended while the imports were loading, which only a failed message reveals in time.
  await send({ kind: "started" });
  removePath(BUILD);
  prepareSiteData(ROOT, queue);
  // The bundler needs a core too.
  queue.allowThreads(THREADS_MAX - 1);
  const bundled = [];
  for (const language of languages) bundled.push(await bundleLanguage(language));
  queue.allowThreads(THREADS_MAX);
  await Promise.all(bundled.map(({ written }) => written));
  queue.close();
  for (const { finish } of bundled) await finish();
  writeServiceWorker(ROOT, BUILD, languages);
}

interface BundledLanguage {
  /** Resolves when all its data files are written. */
  readonly written: Promise<void>;
  readonly finish: () => Promise<void>;
}

async function bundleLanguage(language: string): Promise<BundledLanguage> {
  const props = await loadLanguage(language, BUILD);
  const { fetched } = props.plugins.find(({ name }) => name === "workbook")!.content as LocalizedSite;
  // Only the first chapter is simulated beside the first bundle, which a reader is waiting for.
  const opening = fetched.files.filter(({ page }) => page === fetched.files[0]?.page);
  void queue.add(uncached(opening.flatMap(({ simulations }) => simulations)), "normal");
  console.log(`Bundling the pages (${language}) …`);
  const page = emptyPage(props, await bundleClient(props));
  const assets = [...shareAssets(props.outDir, BUILD), ...fetched.files.map(({ path }) => join(BUILD, path))];
  const written = writer.add(fetched.files);
  await send({ kind: "bundled", directory: relative(BUILD, props.outDir), page });
  const renderer = await bundleRenderer(props);
  const finish = async (): Promise<void> => {
    console.log(`Rendering the pages (${language}) …`);
    await renderPages(props, renderer);
    finishLanguage({ ...props, assets }, language, props.i18n.locales);
  };
  return { written, finish };
}

function send(message: BuildMessage): Promise<void> {
  return new Promise((resolve, reject) => {
    if (process.send === undefined) resolve();
    else process.send(message, (error: Error | null) => (error === null ? resolve() : reject(error)));
  });
}

/** Docusaurus nests the cause of an error deeply. */
function fail(error: unknown): void {
  process.stderr.write(`${inspect(error, { depth: Infinity })}\n`, () => process.exit(1));
}
