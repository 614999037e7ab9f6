import { compileLab, type Lab } from "@workbook/labs";
import { CUSTOM_LABS_FILE, fetchCustomLabs } from "../session/custom-labs.ts";

export interface CustomLabs {
  readonly labOf: (id: string) => Lab | undefined;
}

/** Fetches the teacher's labs. Each is compiled when it is first needed, which may have to wait for the engine's CEL. */
export async function loadCustomLabs(): Promise<CustomLabs> {
  // The worker's script is in assets/js/, under whichever base URL the site has.
  const { labs } = await fetchCustomLabs(`${self.location.href.replace(/assets\/js\/.*$/, "")}${CUSTOM_LABS_FILE}`);
  const known = new Map<string, Lab>();
  return {
    labOf: (id) => {
      const source = labs.find(({ card }) => card.id === id)?.source;
      if (source === undefined || known.has(id)) return known.get(id);
      const compiled = compileLab(source);
      if ("problem" in compiled) throw new Error(`${id}: ${compiled.problem.message}`);
      known.set(id, compiled.lab);
      return compiled.lab;
    },
  };
}
