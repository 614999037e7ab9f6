// Where a container's variables, or the page that it serves, come from.
import type { Reader } from "../../contract.ts";
import { untilChanged } from "../../reading/sampling.ts";
import type { Sketch } from "../../sketch/model.ts";
import { sketchReader } from "../../sketch/reading.ts";
import { layOutPage } from "./page-layout.ts";
import { readPage } from "./page.ts";
import { layOutVariables } from "./variables-layout.ts";
import { readVariables } from "./variables.ts";

export const settingsReader: Reader<"settings", Sketch> = sketchReader((run, options) =>
  untilChanged(run, options, () => {
    const { app, page } = options;
    if (page === undefined) return layOutVariables(readVariables(run.world, options), app);
    return layOutPage(readPage(run, app, page), app, page);
  }),
);
