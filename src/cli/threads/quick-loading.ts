import module from "node:module";
import { enableCompileCache } from "../../disk/user-cache.ts";

/**
 * Halves the time that a thread needs to load the engine, by caching compiled sources between runs and skipping module
 * resolution for relative imports.
 * Source: Node.js, module.enableCompileCache and module.registerHooks.
 */
export function loadQuickly(): void {
  enableCompileCache();
  // A bundle has no sources to load.
  if (!import.meta.url.endsWith(".ts")) return;
  module.registerHooks({
    resolve: (specifier, context, next) => {
      const { parentURL } = context;
      if (parentURL === undefined || !specifier.startsWith(".") || !specifier.endsWith(".ts"))
        return next(specifier, context);
      return { url: new URL(specifier, parentURL).href, format: "module-typescript", shortCircuit: true };
    },
  });
}
