// After cli-runtime pkg/genericclioptions/print_flags.go and kubectl pkg/cmd/get/get_flags.go: what `-o` asks for.
import { goJson } from "../../api/go/quote.ts";
import { structInGoOrder } from "../../api/go/order.ts";
import type { Flags } from "../../formats/pflag.ts";
import { boolFlag, isGiven, textFlag } from "../flags/flag-set.ts";
import { failureOf, messageOf, refusal, thrown } from "../failure.ts";
import { fieldsAt, at, fields, isFields, list, rowsAt, textAt, type Fields } from "../json.ts";
import { readsTypes } from "../resources/scheme.ts";
import { readFile, type Session, type Talk } from "../talk.ts";
import { toYaml } from "./yaml-text.ts";
import { columnText, customColumnsOf, customColumnsOfFile } from "./custom-columns.ts";
import { executeTemplate, goTemplateOf } from "./go-template.ts";
import { goSyntax, goValue } from "./go-value.ts";
import { jsonPathOf, printAsJson, printJsonPath } from "./json-path.ts";
import { compactJson, indentedJson, type MemberOrder } from "./json-text.ts";
import { kyaml } from "./kyaml.ts";

/** Turns objects into text; it may remember what it printed before, for separators and headers. */
export interface Printer {
  print(object: Fields): string;
}

export interface PrinterChoice {
  /** Words for the name printer: `created`, `configured (dry run)`. */
  readonly operation?: string;
  /** Whether the command also offers custom-columns and wide, as `get` does. */
  readonly isGet?: boolean;
  /** Objects are structs of our own: members stand in the order of their type. */
  readonly order?: MemberOrder;
}

const FORMATS = [
  "go-template",
  "go-template-file",
  "json",
  "jsonpath",
  "jsonpath-as-json",
  "jsonpath-file",
  "kyaml",
  "name",
  "template",
  "templatefile",
  "yaml",
];
const GET_FORMATS = [...FORMATS, "custom-columns", "custom-columns-file", "wide"].toSorted();
const TEMPLATE_FORMATS = [
  "go-template",
  "go-template-file",
  "template",
  "templatefile",
  "jsonpath",
  "jsonpath-as-json",
  "jsonpath-file",
];

/** Source: cli-runtime pkg/genericclioptions/json_yaml_flags.go, name_flags.go. */
const CASELESS_FORMATS = ["json", "yaml", "kyaml", "name"];

/** Formats that leave managed fields out. Source: cli-runtime pkg/genericclioptions/json_yaml_flags.go. */
const MANAGED_FIELDS_FORMATS = ["json", "yaml", "kyaml"];

/** The printer that `-o` and `--template` name; the name printer where there is none. */
export function* printerOf(session: Session, choice: PrinterChoice): Talk<Printer> {
  const { flags } = session;
  const { format, argument } = formatOf(flags, choice.isGet === true);
  const order = choice.order ?? (readsTypes(session) ? "as-is" : "sorted");
  const printer = yield* makePrinter(session, { format, argument, choice: { ...choice, order } });
  if (!MANAGED_FIELDS_FORMATS.includes(format)) return printer;
  const shown = boolFlag(flags, "show-managed-fields") ? (object: Fields): Fields => object : withoutManagedFields;
  const asStruct = (object: Fields): Fields => structInGoOrder(object) ?? object;
  return { print: (object) => printer.print(order === "as-is" ? asStruct(shown(object)) : shown(object)) };
}

interface Format {
  readonly format: string;
  readonly argument: string;
}

export function formatOf(flags: Flags, isGet: boolean): Format {
  const written = textFlag(flags, "output");
  if (written === "" && textFlag(flags, "template") !== "")
    return { format: "go-template", argument: textFlag(flags, "template") };
  const known = isGet ? GET_FORMATS : FORMATS;
  const lower = written.toLowerCase();
  if (CASELESS_FORMATS.includes(lower)) return { format: lower, argument: "" };
  if (known.includes(written)) return { format: written, argument: textFlag(flags, "template") };
  const equals = written.indexOf("=");
  const format = equals < 0 ? written : written.slice(0, equals);
  const takesArgument = TEMPLATE_FORMATS.includes(format) || (isGet && format.startsWith("custom-columns"));
  if (equals >= 0 && takesArgument) return { format, argument: written.slice(equals + 1) };
  if (written === "") return { format: "", argument: "" };
  throw refusal(
    `unable to match a printer suitable for the output format ${JSON.stringify(written)}, allowed formats are: ${known.join(",")}`,
  );
}

interface Making extends Format {
  readonly choice: PrinterChoice;
}

function* makePrinter(session: Session, making: Making): Talk<Printer> {
  const { format, choice } = making;
  const order = choice.order ?? "sorted";
  switch (format) {
    case "":
    case "name":
      return namePrinter(choice.operation ?? "", format === "name");
    case "json":
      return { print: (object) => `${isWatchEvent(object) ? eventJson(object) : indentedJson(object, order)}\n` };
    case "yaml":
      return separated((object) => toYaml(object));
    case "kyaml":
      return { print: (object) => kyaml(object, order) };
    case "wide":
      return namePrinter("", true);
    case "custom-columns":
    case "custom-columns-file":
      return yield* columnPrinter(session, making);
    default:
      return yield* templatePrinter(session, making);
  }
}

/** What `--output-watch-events` prints has no kind. */
function isWatchEvent(object: Fields): boolean {
  return object["kind"] === undefined && isFields(object["object"]);
}

function eventJson({ type, object }: Fields): string {
  return `{"type":${compactJson(type)},"object":${compactJson(object)}}`;
}

/** Documents after the first are set off by `---`. */
function separated(write: (object: Fields) => string): Printer {
  let count = 0;
  return {
    print: (object) => {
      count++;
      return (count > 1 ? "---\n" : "") + write(object);
    },
  };
}

/** Source: cli-runtime pkg/printers/name.go. */
function namePrinter(operation: string, short: boolean): Printer {
  const print = (object: Fields): string => {
    if (isWatchEvent(object)) return print(fieldsAt(object, "object"));
    if (
      textAt(object, "kind") === "List" ||
      (Array.isArray(object["items"]) && textAt(object, "kind").endsWith("List"))
    ) {
      return rowsAt(object, "items").map(print).join("");
    }
    const name = `${kindAndGroup(object)}/${textAt(object, "metadata", "name") || "<unknown>"}`;
    return short || operation === "" ? `${name}\n` : `${name} ${operation}\n`;
  };
  return { print };
}

/** `deployment.apps`, `pod`. */
export function kindAndGroup(object: Fields): string {
  const apiVersion = textAt(object, "apiVersion");
  const group = apiVersion.includes("/") ? apiVersion.split("/")[0] : "";
  const kind = textAt(object, "kind").toLowerCase() || "<unknown>";
  return group === "" ? kind : `${kind}.${group}`;
}

function* columnPrinter(session: Session, making: Making): Talk<Printer> {
  if (making.argument === "") throw refusal("custom-columns format specified but no custom columns given");
  const text =
    making.format === "custom-columns" ? making.argument : yield* templateFile(session, making.argument, "template");
  const columns = making.format === "custom-columns" ? customColumnsOf(text) : customColumnsOfFile(text);
  const noHeaders = boolFlag(session.flags, "no-headers");
  let printedHeaders = noHeaders;
  return {
    print: (object) => {
      const objects = Array.isArray(object["items"]) ? rowsAt(object, "items") : [object];
      const withHeaders = !printedHeaders;
      printedHeaders = true;
      return columnText(columns, objects, withHeaders);
    },
  };
}

function* templateFile(session: Session, path: string, what = "--template"): Talk<string> {
  const file = yield* readFile(session, path);
  if (file === undefined) throw refusal(`error reading ${what} ${path}, open ${path}: no such file or directory`);
  return file.text;
}

function* templatePrinter(session: Session, making: Making): Talk<Printer> {
  const { format } = making;
  const isFile = format.endsWith("file");
  if (making.argument === "") throw refusal("template format specified but no template given");
  const template = isFile ? yield* templateFile(session, making.argument) : making.argument;
  const allowMissing =
    boolFlag(session.flags, "allow-missing-template-keys") || !isGiven(session.flags, "allow-missing-template-keys");
  return format.startsWith("jsonpath")
    ? jsonPathPrinter(template, format === "jsonpath-as-json", allowMissing)
    : goTemplatePrinter(template, allowMissing, making.choice.order === "as-is");
}

function jsonPathPrinter(template: string, asJson: boolean, allowMissing: boolean): Printer {
  const path = parsed(`error parsing jsonpath ${template}, `, () => jsonPathOf(template, allowMissing));
  return {
    print: (object) => {
      try {
        return asJson ? printAsJson(path, object) : printJsonPath(path, object);
      } catch (caught) {
        const why = messageOf(failureOf(caught));
        throw refusal(
          `error executing jsonpath ${JSON.stringify(template)}: Error executing template: ${why}. Printing more information for debugging the template:\n` +
            `\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${goSyntax(object)}\n\n\n`,
        );
      }
    },
  };
}

function goTemplatePrinter(template: string, allowMissing: boolean, isStruct: boolean): Printer {
  const json = (object: Fields): string => (isStruct ? goJson(structInGoOrder(object) ?? object) : compactJson(object));
  const parsedTemplate = parsed(`error parsing template ${template}, `, () => goTemplateOf(template));
  return {
    print: (object) => {
      const written: string[] = [];
      try {
        return executeTemplate(parsedTemplate, object, !allowMissing, written);
      } catch (caught) {
        const why = messageOf(failureOf(caught));
        const printed =
          `${written.join("")}Error executing template: ${why}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${template}\n` +
          `\traw data was:\n\t\t${json(object)}\n\tobject given to template engine was:\n\t\t${goValue(object)}\n\n`;
        throw thrown({
          kind: "text",
          message: `error executing template ${JSON.stringify(template)}: ${why}`,
          printed,
        });
      }
    },
  };
}

function parsed<Result>(prefix: string, parse: () => Result): Result {
  try {
    return parse();
  } catch (caught) {
    throw refusal(prefix + messageOf(failureOf(caught)));
  }
}

/** Source: cli-runtime pkg/printers/managedfields.go. */
export function withoutManagedFields(object: Fields): Fields {
  const bare = omitManagedFields(object);
  if (!Array.isArray(bare["items"])) return bare;
  return { ...bare, items: list(bare["items"]).map((item) => (isFields(item) ? omitManagedFields(item) : item)) };
}

function omitManagedFields(object: Fields): Fields {
  if (at(object, "metadata", "managedFields") === undefined) return object;
  const { managedFields: _omitted, ...metadata } = fields(object["metadata"]);
  return { ...object, metadata };
}
