import type { MonacoYamlOptions } from "monaco-yaml";

/** The settings of the YAML language service, which runs in the editor's worker. */
export function yamlSettings(schema: object): MonacoYamlOptions {
  return {
    validate: true,
    completion: true,
    // That mode misjudges `anyOf`, and garbles the list of a field's valid values.
    isKubernetes: false,
    // kubectl reads YAML 1.1: `on` and `yes` are true.
    yamlVersion: "1.1",
    schemas: [{ uri: "workbook://kubernetes", fileMatch: ["**/*.yaml"], schema }],
  };
}

/** A Helm template is not valid YAML, so the service would mark every expression. */
export function isTemplate(path: string): boolean {
  return path.includes("/templates/");
}

/** Whether a kustomization in this file's directory, or above it, lists it as a patch. */
export function isPatch(path: string, files: Readonly<Record<string, string>>): boolean {
  return Object.entries(files).some(([name, text]) => {
    const [, directory] = /^(.*\/|)kustomization\.ya?ml$/.exec(name) ?? [];
    if (directory === undefined || !path.startsWith(directory)) return false;
    const words = text
      .match(/^patches\w*:.*(?:\n(?:[ #-].*|$))*/gm)
      ?.join("\n")
      .split(/[\s"',[\]{}]+(?:\.\/)?/);
    return words?.includes(path.slice(directory.length)) === true;
  });
}

/**
 * Whether the service complains about text that kubectl accepts. Any field may be null, but a schema that said so would
 * suggest `null` for every value. A patch leaves out required fields, and has directives such as `$patch`.
 */
export function isFalseAlarm(message: string, marked: string, inPatch: boolean): boolean {
  if (/^(?:Incorrect type|Value is not accepted)/.test(message)) return /^(?:null|~|)$/.test(marked.trim());
  return inPatch && /^(?:Missing property "(?!apiVersion|kind)|Property \$)/.test(message);
}
