import { compileLab, type Lab } from "@workbook/labs";
import { CUSTOM_LABS_FILE, type ServedLabs } from "../../protocol/custom-labs.ts";

let served: ServedLabs | undefined;
const compiledLabs = new Map<string, Lab>();

/** One of the teacher's labs. Each is compiled when it is first needed. */
export function customLabOf(id: string): Lab | undefined {
  served ??= requestLabs();
  const source = served.labs.find(({ card }) => card.id === id)?.source;
  if (source === undefined || compiledLabs.has(id)) return compiledLabs.get(id);
  const compiled = compileLab(source);
  if ("problem" in compiled) throw new Error(`${id}: ${compiled.problem.message}`);
  compiledLabs.set(id, compiled.lab);
  return compiled.lab;
}

/** The request blocks, like the loading of a part, so that later messages keep their order. */
function requestLabs(): ServedLabs {
  const request = new XMLHttpRequest();
  // The worker's script is in assets/js/, under whichever base URL the site has.
  request.open("GET", `../../${CUSTOM_LABS_FILE}`, false);
  request.send();
  if (request.status !== 200) throw new Error(`${CUSTOM_LABS_FILE}: HTTP ${request.status}`);
  return JSON.parse(request.responseText) as ServedLabs;
}
