// The program that serves the browser tests of `npm test`. It bundles the pages, renders none of them, and simulates only
// the data that a page asks for. It sends its address to its parent, and ends with it.
import { cpSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../lab-files/chapters.ts";
import { serveStaticSite } from "../../server/static-site.ts";
import { openSimulationQueue, THREADS_MAX } from "../site-data/simulation-threads.ts";
import { type LocalizedSite, prepareSiteData } from "../site-data/site-data.ts";
import { makeDataWriter } from "./data-writer.ts";
import { bundleClient, loadLanguage } from "./docusaurus-steps.ts";
import { emptyPage } from "./empty-page.ts";
import { siteOutput } from "./site-output.ts";
import { unfinishedSite } from "./unfinished-site.ts";

process.on("disconnect", () => process.exit());

const directory = siteOutput(ROOT);
const queue = openSimulationQueue();
queue.allowThreads(THREADS_MAX);
prepareSiteData(ROOT, queue);
cpSync(join(ROOT, "static"), directory, { recursive: true });
const props = await loadLanguage("en", directory);
const client = await bundleClient(props, { minify: false });

const { fetched } = props.plugins.find(({ name }) => name === "workbook")!.content as LocalizedSite;
const writer = makeDataWriter(directory, queue);
const unfinished = unfinishedSite(directory, async (request) => {
  if (request.kind !== "data") return;
  await writer.add(fetched.files.filter(({ path }) => path === request.path));
  unfinished.onMessage({ kind: "answered", path: request.path });
});
unfinished.onMessage({ kind: "bundled", directory: "", page: emptyPage(props, client.entries) });
const site = await serveStaticSite({ directory, baseUrl: "/", port: 0, intercept: unfinished.intercept });
process.send?.(site.url);
