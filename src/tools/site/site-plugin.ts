import type { ConfigureWebpackUtils, LoadContext, Plugin } from "@docusaurus/types";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { packChunks } from "../../runtime/protocol/worker-chunks.ts";
import type * as SiteData from "../site-data/site-data.ts";
import { catalogAliases, writeSources } from "./site-languages.ts";
import { siteOutput } from "./site-output.ts";
import { UNUSED_THEME } from "./unused-theme.ts";

/** The Docusaurus plugin that adds the labs' data, the worker and bundler settings. */
export function sitePlugin(context: LoadContext): Plugin {
  const { siteDir, i18n } = context;
  const root = i18n.localeConfigs[i18n.defaultLocale]?.baseUrl ?? "/";
  const isBuild = process.env["NODE_ENV"] === "production";
  const assets = new Map<string, string>();
  return {
    name: "workbook",
    getPathsToWatch: () => [
      join(siteDir, "{engine,labs,src/kinds,src/runtime,src/**/worker}/**/*.{ts,json,yaml,md,sh}"),
      ...(i18n.currentLocale === "en" ? [] : [join(siteDir, "{docs,i18n,src/**/text}/**/*.{json,yaml,md,mdx}")]),
    ],
    async loadContent(): Promise<SiteData.LocalizedSite> {
      // Node.js loads it, because Docusaurus's own loader would first compile the whole engine with Babel.
      const data = createRequire(import.meta.url)("../site-data/site-data.ts") as typeof SiteData;
      if (isBuild) return data.makeSiteData(siteDir, i18n.currentLocale);
      writeSources(siteDir, i18n.currentLocale);
      return data.simulateSiteData(siteDir, i18n.currentLocale);
    },
    async contentLoaded({ content, actions }): Promise<void> {
      const { imported, fetched, notes, explorables, worker, editor } = content as SiteData.LocalizedSite;
      for (const { name, data } of imported) await actions.createData(name, JSON.stringify(data));
      assets.clear();
      // A build writes these later, with data-writer.ts.
      if (!isBuild) for (const { path, compute } of fetched.files) assets.set(path, JSON.stringify(compute()));
      for (const [name, text] of editor.scripts) assets.set(name, text);
      for (const [file, code] of worker.scripts) assets.set(SCRIPTS + file, code);
      await actions.createData(
        "worker-address.json",
        JSON.stringify({ directory: root + SCRIPTS, loader: worker.loader, packed: packChunks(worker.chunks) }),
      );
      await actions.createData("editor-address.json", JSON.stringify(root + editor.address));
      await actions.createData(
        "data-address.json",
        JSON.stringify({ directory: root + fetched.directory, hashes: fetched.hashes }),
      );
      await actions.createData("data-directory.json", JSON.stringify(join(siteOutput(siteDir), fetched.directory)));
      for (const { id } of explorables) {
        const component = "@site/src/features/book/gallery/explorable-page.tsx";
        actions.addRoute({ path: `${context.baseUrl}explore/${id}/`, component, exact: true });
      }
      for (const note of notes) {
        const path = await actions.createData(`note-${note.id}.json`, JSON.stringify(note));
        const component = "@site/src/features/book/claims/note-page.tsx";
        actions.addRoute({
          path: `${context.baseUrl}claims/${note.id}/`,
          component,
          exact: true,
          modules: { note: path },
        });
      }
    },
    configureWebpack: (_config, isServer, { currentBundler }) =>
      bundlerSettings(isServer, currentBundler, {
        assets,
        root,
        catalogs: catalogAliases(siteDir, i18n.currentLocale),
      }),
  };
}

/** Docusaurus's configuration, its registry of route modules, and its metadata of all documents. */
const PAGE_LISTS =
  /\.docusaurus[\\/](?:registry\.js|docusaurus\.config\.mjs|docusaurus-plugin-content-docs[\\/]default[\\/]p[\\/][\w-]+\.json)$/;

const SCRIPTS = "assets/js/";

type Assets = ReadonlyMap<string, string>;

/** The bundler writes the files, so that the development server has them too. */
function emitAssetsPlugin({ instance }: Bundler, assets: Assets): object {
  return {
    apply(compiler: InstanceType<Bundler["instance"]["Compiler"]>): void {
      compiler.hooks.thisCompilation.tap("workbook", (compilation) => {
        compilation.hooks.processAssets.tap("workbook", () => {
          // The scripts are minified already, and their names have the hash of that content.
          for (const [name, text] of assets)
            compilation.emitAsset(name, new instance.sources.RawSource(text), { minimized: true });
        });
      });
    },
  };
}

/** Packages that every page may load. Anything else that two lazy chunks share must not move into the common chunk. */
const COMMON_PACKAGES = /[\\/]node_modules[\\/](@docusaurus|@mdx-js|react|react-dom|clsx|prism-react-renderer)[\\/]/;
const LAZY_SOURCES = /[\\/](engine|labs|src[\\/](backup|features|kinds|pictures|runtime|workbench|worker))[\\/]/;

function isForEveryPage(file: string): boolean {
  return file.includes("node_modules") ? COMMON_PACKAGES.test(file) : !LAZY_SOURCES.test(file);
}

interface BundledModule {
  readonly resource?: string;
  nameForCondition?(): string | null;
}

type Bundler = ConfigureWebpackUtils["currentBundler"];

interface BundlerInputs {
  readonly assets: Assets;
  /** The address below which all languages have their assets. */
  readonly root: string;
  readonly catalogs: Readonly<Record<string, string>>;
}

function bundlerSettings(
  isServer: boolean,
  bundler: Bundler | undefined,
  { assets, root, catalogs }: BundlerInputs,
): object {
  const { resolve } = createRequire(import.meta.url);
  const themeHooks = join(dirname(resolve("@docusaurus/theme-common")), "hooks");
  const nothing = resolve("@docusaurus/core/lib/client/exports/Noop.js");
  return {
    output: { publicPath: root, assetModuleFilename: "assets/files/[name].[contenthash:8][ext]" },
    resolve: {
      alias: {
        ...catalogs,
        ...Object.fromEntries(UNUSED_THEME.map((name) => [`@theme/${name}`, nothing])),
        "@workbook/labs/files$": resolve("../../../labs/files/unavailable.ts"),
        [resolve("@docusaurus/core/lib/client/browserContext.js")]: resolve("../../theme/site/browser-context.tsx"),
        [join(themeHooks, "useCodeWordWrap.js")]: resolve("../../theme/site/use-code-word-wrap.ts"),
        [join(themeHooks, "useWindowSize.js")]: resolve("../../theme/site/use-window-size.ts"),
        ...(isServer
          ? {
              [resolve("../../ui/loading/fetch-data.ts")]: resolve("./read-data.ts"),
            }
          : { tslib$: resolve("./import-default.ts") }),
      },
    },
    module: {
      rules: [
        { test: /prism-react-renderer[\\/]dist[\\/]index\.mjs$/, use: resolve("./trim-prism.ts") },
        ...(isServer ? [] : [{ test: PAGE_LISTS, enforce: "pre" as const, use: resolve("./trim-routes.ts") }]),
      ],
    },
    mergeStrategy: { "optimization.minimizer": "prepend" },
    ...(isServer || bundler === undefined ? {} : { plugins: [emitAssetsPlugin(bundler, assets)] }),
    ...(isServer ? {} : { optimization: { splitChunks: SPLIT_CHUNKS, minimizer: makeMinimizers(bundler) } }),
  };
}

/** Runs before Docusaurus's own, which then has nothing left to do: that one writes ES5 in one pass, and larger files. */
function makeMinimizers(bundler: Bundler | undefined): readonly object[] {
  if (bundler === undefined) return []; // Knip reads the settings without a bundler.
  const Minimizer: unknown = Reflect.get(bundler.instance, "SwcJsMinimizerRspackPlugin");
  if (typeof Minimizer !== "function") throw new Error("the site is not built by Rspack");
  // Escapes would double the size of Chinese text.
  const format = { ecma: 2020, comments: false, ascii_only: false };
  const minimizerOptions = { ecma: 2020, module: true, compress: { ecma: 2020, passes: 3 }, mangle: true, format };
  // Short names normally follow the frequency of letters. The runtime still has provisional hashes here, so its names would differ between builds.
  const runtime = {
    test: /runtime~main/,
    minimizerOptions: { ...minimizerOptions, mangle: { disableCharFreq: true } },
  };
  return [runtime, { minimizerOptions }].map((options) => Reflect.construct(Minimizer, [options]) as object);
}

const SPLIT_CHUNKS = {
  cacheGroups: {
    common: { test: (module: BundledModule) => isForEveryPage(module.nameForCondition?.() ?? module.resource ?? "") },
    // The event log and the Timeline view would otherwise each carry a copy.
    events: { test: /[\\/]text[\\/][\w-]+[\\/]events\.json$/, chunks: "async", enforce: true, priority: 60 },
    // precompress.ts finds it by its name.
    terminal: { name: "terminal", test: /[\\/]@xterm[\\/].*js$/, chunks: "async", enforce: true, priority: 60 },
    // Docusaurus puts all CSS in one file that blocks every page. The terminal's, and each NAME.lazy.css, load with the workbench instead.
    lazyCss: {
      name: "workbench-css",
      type: "css/mini-extract",
      test: /[\\/]@xterm[\\/]|\.lazy\.css/,
      chunks: "all",
      enforce: true,
      priority: 60,
    },
    drillCss: {
      name: "drill-css",
      type: "css/mini-extract",
      test: /[\\/]features[\\/]drill[\\/]/,
      chunks: "all",
      enforce: true,
      priority: 70,
    },
    overviewCss: {
      name: "overview-css",
      type: "css/mini-extract",
      test: /[\\/]features[\\/](?:progress|assignment|book[\\/]practice)[\\/].*\.lazy\.css/,
      chunks: "all",
      enforce: true,
      priority: 70,
    },
    yearCss: {
      name: "year-css",
      type: "css/mini-extract",
      test: /[\\/]features[\\/]project[\\/]year[\\/]/,
      chunks: "all",
      enforce: true,
      priority: 70,
    },
  },
};
