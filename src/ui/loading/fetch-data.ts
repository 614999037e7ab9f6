import address from "@generated/workbook/default/data-address.json";
import { DATA_NOT_LOADED } from "../../runtime/protocol/load-failure.ts";
import { withCommonText } from "./common-text.ts";

/**
 * One of the build's data files, such as a lab's card. It is fetched by its name, because a dynamic import would put a list of all files in every page.
 * While the static pages are rendered, src/tools/site/read-data.ts replaces this module.
 */
export function fetchData(name: string): Promise<unknown> {
  return withCommonText(name, fetchFile);
}

async function fetchFile(name: string): Promise<unknown> {
  try {
    const { directory, hashes } = address as { readonly directory: string; readonly hashes: Record<string, string> };
    const response = await fetch(`${directory}${name}.${hashes[name.slice(0, name.indexOf("-"))]}.json`);
    if (!response.ok) throw new Error(`status ${response.status}`);
    return await response.json();
  } catch (error) {
    throw new Error(`${DATA_NOT_LOADED}: ${name}`, { cause: error });
  }
}
