// Docusaurus shows the next page once its route has been preloaded. For a chapter, that includes the HTML of its
// figures and labs, which would otherwise be empty boxes that push the text down as they fill.
import routes from "@generated/routes";
import { fetchIslands } from "../../ui/loading/served-islands.ts";

interface Route {
  readonly path?: unknown;
  readonly sidebar?: string;
  readonly component?: { preload?: () => unknown };
  readonly routes?: readonly Route[];
}

function addIslands({ path, sidebar, component, routes: nested = [] }: Route): void {
  nested.forEach(addIslands);
  if (sidebar !== "book" || component === undefined) return;
  const { preload } = component;
  component.preload = () => Promise.all([preload?.(), fetchIslands(String(path))]);
}

if (typeof document !== "undefined") (routes as readonly Route[]).forEach(addIslands);
