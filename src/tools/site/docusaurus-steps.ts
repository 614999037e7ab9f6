// The steps of `docusaurus build`, which itself can only run them all for one language after another. They are not a public API, so compare
// this file with @docusaurus/core/lib/commands/build/buildLocale.js after an upgrade.
import { existsSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { compile } from "@docusaurus/bundler";
import { handleBrokenLinks } from "@docusaurus/core/lib/server/brokenLinks.js";
import { loadSite } from "@docusaurus/core/lib/server/site.js";
import { executeSSG } from "@docusaurus/core/lib/ssg/ssgExecutor.js";
import { createBuildClientConfig } from "@docusaurus/core/lib/webpack/client.js";
import { createConfigureWebpackUtils, executePluginsConfigureWebpack } from "@docusaurus/core/lib/webpack/configure.js";
import type * as Server from "@docusaurus/core/lib/webpack/server.js";
import type { Props, RouteBuildMetadata } from "@docusaurus/types";
import { renamePath } from "../../disk/files.ts";
import { ROOT } from "../../lab-files/chapters.ts";

type Configuration = Parameters<typeof executePluginsConfigureWebpack>[0]["config"];

// Node.js and TypeScript disagree on the default import of this CommonJS module.
const server = createRequire(import.meta.url)("@docusaurus/core/lib/webpack/server.js") as typeof Server;

const HAD_BUNDLER_CACHE = existsSync(join(ROOT, "node_modules/.cache/rspack"));

/** All languages generate their modules in one directory, so both bundles of one must be made before the next is loaded. */
export async function loadLanguage(locale: string, outDir: string): Promise<Props> {
  process.env["DOCUSAURUS_CURRENT_LOCALE"] = locale;
  const { props } = await loadSite({ siteDir: ROOT, outDir, locale, config: "src/tools/site/native-config.cjs" });
  // The bundler discards its cache when this file changes.
  return { ...props, siteConfigPath: join(ROOT, "docusaurus.config.ts") };
}

/** Paths from the top of the site. */
export interface ClientFiles {
  /** The scripts and style sheets that every page loads. */
  readonly entries: readonly string[];
  /** All that the bundle has in `assets`, sorted. */
  readonly assets: readonly string[];
  /** For each `import()`, its argument and the files that it loads. */
  readonly imports: readonly (readonly [request: string, files: readonly string[]])[];
}

export async function bundleClient(
  props: Props,
  { minify = true }: { readonly minify?: boolean } = {},
): Promise<ClientFiles> {
  const { plugins, siteConfig, currentBundler } = props;
  const configureWebpackUtils = await createConfigureWebpackUtils({ siteConfig });
  const settings = { minify, faster: siteConfig.future.faster, bundleAnalyzer: false };
  const base = await createBuildClientConfig({ props, configureWebpackUtils, ...settings });
  const config = executePluginsConfigureWebpack({
    plugins,
    config: base.config,
    isServer: false,
    configureWebpackUtils,
  });
  const { stats } = await compile({ configs: [config], currentBundler });
  renamePath(base.clientManifestPath, manifestOf(props));
  const compilations = stats.map(({ compilation }) => compilation);
  const emitted = compilations.flatMap((compilation) => compilation.getAssets()).map(({ name }) => name);
  return {
    entries: compilations.flatMap(({ entrypoints }) => [...entrypoints.values()]).flatMap((entry) => entry.getFiles()),
    assets: emitted.filter((name) => name.startsWith("assets/")).toSorted(),
    imports: compilations
      .flatMap(({ chunkGroups }) => chunkGroups)
      .flatMap((group) => group.origins.map(({ request }) => [request ?? "", group.getFiles()] as const)),
  };
}

/** Returns the path of the program that renders the pages. */
export async function bundleRenderer(props: Props): Promise<string> {
  const { plugins, siteConfig, currentBundler } = props;
  const configureWebpackUtils = await createConfigureWebpackUtils({ siteConfig });
  const base = await server.default({ props, configureWebpackUtils });
  const config = executePluginsConfigureWebpack({
    plugins,
    config: base.config,
    isServer: true,
    configureWebpackUtils,
  });
  if (HAD_BUNDLER_CACHE) compileOwnMarkdown(config);
  await compile({ configs: [config], currentBundler });
  return base.serverBundlePath;
}

/**
 * The renderer's bundler normally waits for the client's to compile each page. After an interrupted build, only the
 * client's may have that page in its cache, and the wait would never end.
 */
function compileOwnMarkdown(config: Configuration): void {
  const rules = config.module?.rules as readonly { readonly use?: unknown }[];
  const loaders = rules.flatMap(({ use }) => use ?? []) as readonly { options?: { crossCompilerCache?: unknown } }[];
  for (const { options } of loaders) delete options?.crossCompilerCache;
}

/** Writes the pages and the sitemap, and checks the links. */
export async function renderPages(props: Props, serverBundlePath: string): Promise<void> {
  const clientManifestPath = manifestOf(props);
  const { collectedData } = await executeSSG({ props, serverBundlePath, clientManifestPath, router: "browser" });
  rmSync(dirname(serverBundlePath), { recursive: true, force: true });
  const routesBuildMetadata = Object.fromEntries(
    Object.entries<{ metadata: { public: RouteBuildMetadata } }>(collectedData).map(([route, { metadata }]) => [
      route,
      metadata.public,
    ]),
  );
  for (const plugin of props.plugins)
    await plugin.postBuild?.({ ...props, head: {}, routesBuildMetadata, content: plugin.content });
  const { onBrokenLinks, onBrokenAnchors } = props.siteConfig;
  await handleBrokenLinks({ collectedLinks: collectedData, routes: props.routes, onBrokenLinks, onBrokenAnchors });
}

function manifestOf({ generatedFilesDir, i18n }: Props): string {
  return join(generatedFilesDir, `client-manifest.${i18n.currentLocale}.json`);
}
