// All template functions that do not depend on the chart.
import {
  templateFunction,
  type TemplateFunction,
  type TemplateFunctions,
} from "../../kubectl/printers/go-template-functions.ts";
import { notSimulatedError } from "../context.ts";
import { bcrypt } from "./bcrypt.ts";
import { certificateFunctions } from "./certificates.ts";
import { COLLECTION_FUNCTIONS } from "./collections.ts";
import { dateFunctions } from "./dates.ts";
import { ENCODING_FUNCTIONS } from "./encodings.ts";
import { NUMBER_FUNCTIONS } from "./numbers.ts";
import { type Random, randomFunctions, randomSource } from "./random.ts";
import { TEXT_FUNCTIONS } from "./text.ts";
import { URL_FUNCTIONS } from "./urls.ts";
import { WORD_FUNCTIONS } from "./words.ts";

/** Helm has these. A template that names one parses, and is refused only if it calls it. */
const NOT_SIMULATED = ["call", "decryptAES", "derivePassword", "encryptAES", "fromToml", "sha512sum"];

/** Each of these has a variant such as `mustMerge`, which differs only in how it fails. */
const WITH_MUST =
  "append chunk compact deepCopy first has initial last merge mergeOverwrite prepend regexFind regexFindAll regexReplaceAll regexReplaceAllLiteral regexSplit rest reverse slice toJson toPrettyJson toRawJson toYaml uniq without".split(
    " ",
  );

const ALIASES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(WITH_MUST.map((name) => [`must${name.charAt(0).toUpperCase()}${name.slice(1)}`, name])),
  biggest: "max",
  push: "append",
  mustPush: "append",
  trimall: "trimAll",
  osBase: "base",
  osClean: "clean",
  osDir: "dir",
  osExt: "ext",
  osIsAbs: "isAbs",
};

const PURE: TemplateFunctions = {
  ...TEXT_FUNCTIONS,
  ...WORD_FUNCTIONS,
  ...COLLECTION_FUNCTIONS,
  ...NUMBER_FUNCTIONS,
  ...ENCODING_FUNCTIONS,
  ...URL_FUNCTIONS,
  hello: templateFunction("", () => "Hello!"),
  // Helm resolves no names without --enable-dns.
  getHostByName: templateFunction("s", () => ""),
};

function unsimulatedFunction(name: string): TemplateFunction {
  return templateFunction("a*", () => {
    throw notSimulatedError(`the template function ${name}`);
  });
}

export function sprigFunctions(now: number): TemplateFunctions {
  const random = randomSource(now);
  return {
    ...PURE,
    ...Object.fromEntries([
      ...Object.entries(ALIASES).map(([alias, name]) => [alias, PURE[name] ?? unsimulatedFunction(alias)] as const),
      ...NOT_SIMULATED.map((name) => [name, unsimulatedFunction(name)] as const),
    ]),
    ...dateFunctions(now),
    ...randomFunctions(random),
    ...certificateFunctions(now, random),
    ...passwordFunctions(random),
  };
}

/** A hash is slow by design. */
const HASHES_MAX = 30;

function passwordFunctions(random: Random): TemplateFunctions {
  let count = 0;
  const hash = (password: string): string => {
    if (++count > HASHES_MAX) throw notSimulatedError(`more than ${HASHES_MAX} password hashes in a chart`);
    if (password.length > 72) return "failed to encrypt string with bcrypt: bcrypt: password length exceeds 72 bytes";
    return bcrypt(password, random(16, 256));
  };
  return {
    bcrypt: templateFunction("s", hash),
    htpasswd: templateFunction("ss", (user: string, password: string) =>
      user.includes(":") ? `invalid username: ${user}` : `${user}:${hash(password)}`,
    ),
  };
}
