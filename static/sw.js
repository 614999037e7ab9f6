// The service worker: pages come from the network when there is one, files with a hash in their name from the cache. It handles only the site's
// own files, and removes itself when another application takes the address. See "Offline use" in docs/contributing/storage.md.
// The build adds `self.siteNames`, the names at the top of the site, and `self.siteLanguages`, each with its path and the text of its offline
// page. The first language has the empty path. Each has an offline.json, which lists its files.
const KEPT = "workbook-kept";
const BASE = new URL("./", self.location.href);

/** A download of version 0.1.0 or 0.2.0 has no list. It is in the first language, and has these files, which no page loads. */
const EARLY_DOWNLOAD = ["class/grade.sh", "schema/workbook.grade.v1.json"];

/** Browsers fail requests when thousands are pending. */
const PARALLEL_REQUESTS = 32;

/** The latest answer to whether the server still has this site. */
let presence = Promise.resolve(true);
let isGone = false;

/** Messages are handled one at a time, so that one does not delete what another is downloading. */
let queue = Promise.resolve();

self.addEventListener("install", () => self.skipWaiting());
self.addEventListener("activate", (event) => event.waitUntil(self.clients.claim()));

self.addEventListener("fetch", (event) => {
  const { request } = event;
  if (isGone) return;
  if (request.mode === "navigate") event.waitUntil((presence = checkPresence()));
  if (request.method !== "GET" || !isOwn(request.url)) return;
  event.respondWith(isHashed(request.url) ? cacheFirst(event) : networkFirst(event));
});

self.addEventListener("message", (event) => {
  // A page of an earlier release sends only the word.
  const language = event.data === "download" ? self.siteLanguages[0].language : event.data?.download;
  if (language !== undefined) enqueue(event, () => download(language, event.ports[0] ?? event.source));
  if (event.data?.loaded !== undefined) enqueue(event, () => followDeployment(event.source, event.data.loaded));
});

/** A task that fails, as it does offline, is repeated when the next page has loaded. */
function enqueue(event, task) {
  queue = queue.then(task).catch(() => undefined);
  event.waitUntil(queue);
}

function isHashed(url) {
  return /\/assets\/.*\.[0-9a-f]{8}\./.test(url);
}

/** Sites on one origin share the cache, so each reads and deletes only its own entries. */
function isOwn(url) {
  return url.startsWith(BASE.href) && self.siteNames.includes(url.slice(BASE.href.length).split(/[/?#]/)[0]);
}

/** A server that is down or failing may come back, so only a clear answer without this script counts as gone. */
async function checkPresence() {
  const response = await fetch(self.location.href, { cache: "no-store" }).catch(() => undefined);
  if (response === undefined || response.status >= 500 || response.status === 429) return true;
  if ((await response.text().catch(() => KEPT)).includes(KEPT)) return true;
  isGone = true;
  await self.registration.unregister();
  // After a login the site may be back, and its download is then used again.
  const wantsLogin = response.redirected || response.status === 401 || response.status === 403;
  // Some hosts are empty while a deployment is being copied.
  const isEmpty = (await fetch(BASE.href, { cache: "no-store" }).catch(() => undefined))?.status === 404;
  const keepsDownload = isEmpty && (await downloadedLanguages()).length > 0;
  if (!wantsLogin && !keepsDownload) await deleteExcept(new Set()).catch(() => undefined);
  return false;
}

async function cacheFirst(event) {
  return (await kept(addressOf(event.request))) ?? keep(event, await fetch(event.request));
}

async function networkFirst(event) {
  const { request } = event;
  try {
    const response = await fetch(request);
    if (response.status < 500) return keep(event, response);
    return ((await presence) && (await fallback(request))) || response;
  } catch (error) {
    const found = await fallback(request);
    if (found !== undefined) return found;
    if (request.mode === "navigate") return offlinePage(request.url);
    throw error;
  }
}

/** The cached file, or the redirect with which a server adds the slash to the address of a page. */
async function fallback(request) {
  const address = addressOf(request);
  const found = await kept(address);
  if (found !== undefined || (await kept(`${address}/`)) === undefined) return found;
  return Response.redirect(`${address}/${new URL(request.url).search}`);
}

function addressOf({ url }) {
  return url.split(/[?#]/)[0];
}

// A cache that is full or blocked must not stop a page from loading, so both functions ignore its errors.
function kept(address) {
  return caches.match(address, { cacheName: KEPT, ignoreVary: true }).catch(() => undefined);
}

function keep(event, response) {
  const { headers, redirected, type } = response;
  const isTransient = /no-store|event-stream/.test(`${headers.get("cache-control")} ${headers.get("content-type")}`);
  if (isFile(event.request.url, response) && type === "basic" && !redirected && !isTransient)
    event.waitUntil(store(addressOf(event.request), response.clone()).catch(() => undefined));
  return response;
}

/** Some hosts answer a request for a missing asset with their front page. */
function isFile(url, { ok, headers }) {
  return ok && !(isHashed(url) && headers.get("content-type")?.startsWith("text/html"));
}

async function store(address, response) {
  if ((await presence) && !(await belongsToDownload(address))) await put(address, response);
}

async function put(address, response) {
  await (await caches.open(KEPT)).put(address, response);
}

/** A visit must not replace a downloaded page, because the new page may need assets that are not in the cache. */
async function belongsToDownload(address) {
  if (address.endsWith("/offline.json")) return true;
  if (isHashed(address) || address.endsWith("/custom-labs.json")) return false;
  return (await downloadedLanguages()).includes(languageOf(address).language);
}

function languageOf(url) {
  return self.siteLanguages.findLast(({ path }) => url.startsWith(BASE.href + path));
}

function offlinePage(url) {
  const { language, title, paragraphs } = languageOf(url);
  const html = `<!doctype html><html lang="${language}"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark"><title>${title}</title>
<main style="max-width:36rem;margin:4rem auto;padding:0 1rem;font:1rem/1.5 system-ui"><h1>${title}</h1>
${paragraphs.map((text) => `<p>${text}</p>`).join("")}</main></html>`;
  return new Response(html, { status: 503, headers: { "Content-Type": "text/html; charset=utf-8" } });
}

/** A language that was downloaded earlier is renewed too, so that the cache holds one build. */
async function download(chosen, client) {
  try {
    const lists = await fetchLists();
    const languages = [chosen, ...(await downloadedLanguages())];
    for (const list of lists) if (languages.includes(list.language)) await downloadFiles(list);
    await deleteUnused(lists);
    client?.postMessage({ kind: "downloaded" });
  } catch (error) {
    client?.postMessage({ kind: "failed", message: String(error) });
  }
}

/** Runs when a tab has loaded a page with these scripts. Records the tab's build, renews an outdated download, and deletes old files. */
async function followDeployment(tab, scripts) {
  const lists = await fetchLists();
  const own = lists.find(({ urls }) => scripts.filter(isOwn).every((script) => urls.includes(script)));
  if (own !== undefined) await storeList(tabListAddress(tab), own);
  const languages = await downloadedLanguages();
  try {
    for (const list of lists.filter(({ language }) => languages.includes(language)))
      if ((await storedList(list.address))?.version !== list.version) await downloadFiles(list);
  } finally {
    await deleteUnused(lists);
  }
}

/** Stores the assets, then the pages, then the list. Wherever it is interrupted, each downloaded page has all its assets. */
async function downloadFiles(list) {
  await inBatches(list.urls.filter(isHashed), async (url) => {
    if ((await kept(url)) === undefined) await put(url, await fetchFile(url));
  });
  const pages = new Map();
  const pageUrls = list.urls.filter((url) => !isHashed(url) && url !== list.address);
  await inBatches(pageUrls, async (url) => pages.set(url, await fetchFile(url)));
  const { version } = await parseList(await fetchFile(list.address));
  if (version !== list.version) throw new Error("the site was deployed again during the download");
  await inBatches(pageUrls, (url) => put(url, pages.get(url)));
  await storeList(list.address, list);
}

async function inBatches(urls, action) {
  for (let start = 0; start < urls.length; start += PARALLEL_REQUESTS)
    await Promise.all(urls.slice(start, start + PARALLEL_REQUESTS).map(action));
}

/** Receives a whole file. One without a hash is revalidated, because the browser's cache may have it from the previous build. */
async function fetchFile(url) {
  const response = await fetch(url, { cache: isHashed(url) ? "default" : "no-cache" });
  if (!isFile(url, response)) throw new Error(`${url} is not on the server (status ${response.status})`);
  return new Response(await response.blob(), { headers: response.headers });
}

/** The list of each language in the build that is deployed now. */
function fetchLists() {
  return Promise.all(
    self.siteLanguages.map(async ({ language, path }) => {
      const address = `${BASE.href}${path}offline.json`;
      return { language, address, ...(await parseList(await fetchFile(address))) };
    }),
  );
}

async function parseList(response) {
  const { version, urls } = await response.json();
  return { version, urls: urls.map((url) => new URL(url, BASE).href) };
}

async function storedList(address) {
  const response = await kept(address);
  return response === undefined ? undefined : parseList(response);
}

function storeList(address, { version, urls }) {
  return put(address, new Response(JSON.stringify({ version, urls })));
}

function tabListAddress({ id }) {
  return `${BASE.href}offline.json?tab=${id}`;
}

async function downloadedLanguages() {
  const has = async (path) => (await kept(BASE.href + path)) !== undefined;
  const found = [];
  for (const { language, path } of self.siteLanguages) if (await has(`${path}offline.json`)) found.push(language);
  const isEarly = found.length === 0 && (await Promise.all(EARLY_DOWNLOAD.map(has))).every(Boolean);
  return isEarly ? [self.siteLanguages[0].language] : found;
}

/** Keeps the files of the deployed build, the downloaded book and the open tabs. While one of their lists is unknown, it keeps everything. */
async function deleteUnused(deployed) {
  const languages = await downloadedLanguages();
  const tabs = await self.clients.matchAll({ type: "window" });
  const addresses = [
    ...deployed.filter(({ language }) => languages.includes(language)).map(({ address }) => address),
    ...tabs.filter(({ url }) => isOwn(url)).map(tabListAddress),
  ];
  const stored = await Promise.all(addresses.map(storedList));
  if (stored.includes(undefined)) return;
  await deleteExcept(new Set([...addresses, ...[...deployed, ...stored].flatMap(({ urls }) => urls)]));
}

/** Also deletes each visited page that names a deleted asset, because it would no longer work. */
async function deleteExcept(wanted) {
  const cache = await caches.open(KEPT);
  const requests = (await cache.keys()).filter(({ url }) => isOwn(url));
  const unwanted = requests.filter(({ url }) => !wanted.has(url));
  const assets = new Set(unwanted.filter(({ url }) => isHashed(url)).map(({ url }) => url.slice(BASE.href.length)));
  const pages = assets.size === 0 ? [] : requests.filter(({ url }) => url.endsWith("/"));
  for (const page of pages) {
    const html = await (await kept(page.url))?.text();
    if (html?.match(/assets\/[\w./~-]+/g)?.some((path) => assets.has(path))) await cache.delete(page);
  }
  await Promise.all(unwanted.map((request) => cache.delete(request)));
}
