// The labs that are generated from their ids. This code and each directory of data are parts of their own: see parts.yaml.
import { type DataSource, generate, type Generated, translatedSource, type Translation } from "@workbook/labs";
import { dataFiles } from "@workbook/labs/files";

export function dataSourceIn(translation: Translation | undefined): DataSource {
  return translatedSource(dataFiles as DataSource, translation);
}

const cache = new Map<string, Generated>();

/** Throws a sentence for the learner if the code is damaged or unknown. Clusters run and are graded without a translation. */
export function generatedLab(id: string, translation?: Translation): Generated {
  const key = `${translation?.language} ${id}`;
  const generated = cache.get(key) ?? generate(id, dataSourceIn(translation));
  if ("problem" in generated) throw new Error(generated.problem);
  cache.set(key, generated);
  return generated;
}
