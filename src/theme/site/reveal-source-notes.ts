import { SOURCE_NOTES_ATTRIBUTE, SOURCE_NOTES_QUERY } from "../../features/book/chapter/source-notes.ts";

/** Runs before the router scrolls to the link's target, which may be one of the notes. */
export function onRouteUpdate({ location }: { readonly location: Pick<Location, "search"> }): void {
  if (new URLSearchParams(location.search).has(SOURCE_NOTES_QUERY))
    document.documentElement.toggleAttribute(SOURCE_NOTES_ATTRIBUTE, true);
}
