// Reduces a query and a passage to the terms by which they are compared.
import { pairsOf } from "./search-pairs.ts";

/** A word, or a pair of Chinese characters. */
export interface SearchTerm {
  readonly text: string;
  readonly stem: string;
  /** Where it begins in its passage. */
  readonly index: number;
}

/** Other words for a term, each with the word that the book uses. */
export type Synonyms = readonly (readonly [other: string, used: string])[];

const STOP_WORDS = new Set(
  `a an and any are as at be been but by did do does for from had has have how i if in into is it its k8s me my of on or
  s so t than that the their then there this to was we were what when which while why will with you your`.split(/\s+/),
);

const CHINESE_STOP_WORDS = /为什么|怎么办|怎么|如何|是什么|什么|请问|解决|问题|报错|提示|出现|处于|[的了吗呢]/g;

/** Words of a report that are rare in the book, and would otherwise outweigh the symptom. */
const FILLER_WORDS = new Set(
  `although anymore anyone apparent apparently appear appeared appears bug correctly even eventually getting going got help
  however issue just kubernetes like okay our please problem properly seem seems somehow suddenly them they though tried
  trying various very weird yesterday`.split(/\s+/),
);

/** What differs between two reports of the same error. */
const PARTICULARS = [
  // What gRPC, Go's logger and an event put around any message.
  /rpc error: code = \w+ desc|(?:\b(?!kubelet\.)\w+)?\.go:\d+|\b[EFIW]\d{4}\b|\(x\d+ over \w+\)/g,
  // A quoted name, unless it is a component's.
  /\\?"(?!(?:kube-apiserver|etcd|coredns)\\?")[a-z\d][\w.:/@-]*\\?"/g,
  // A missing object may be named after a component.
  /"[\w-]+\\?"(?= not found)/g,
  /\.k8s\.io/g,
  // An address, a time, or a generated name such as `web-7d4b9c-x2x9p`.
  /(?<![\w.-])(?=[\w.-]*\d)\w+(?:[._-]+\w+)+/g,
  /\d+\/\d+(?= nodes)/g,
  // Any other number, except for an exit code, an HTTP error, a cluster's own ports and the 0/1 of a Pod.
  /(?<!code:? |\d\/|localhost:)\b(?!(?:[45]0\d|308|413|42[69]|431|6443|2379|10248|10250)\b|\d\/\d)\d+[a-z]{0,2}\b/gi,
];

const URL_PATTERN = /\w+:\/\/[!-~]+/g;
/** What a URL says about a failure: kubectl's address without a kubeconfig, a port, and a last segment such as `/eviction`. */
const MEANINGFUL_IN_URL = /localhost:8080|(?<=:)\d+\b|(?<=\w\/)[a-z]+(?=\?|\W*$)/g;

/** Any program's error may end in one of these, whereas the words before them say what failed. */
const GENERIC_PHRASES =
  /no such file or directory|connection refused|context deadline exceeded|timed out waiting for the condition|dial tcp|i\/o timeout|permission denied|error from server/gi;

/** A query of so few terms was typed, so its numbers and names are meant. */
const TYPED_TERMS_MAX = 4;
const QUERY_LENGTH_MAX = 2000;

export function termsOf(passage: string): readonly SearchTerm[] {
  const terms = Array.from(passage.matchAll(/(\p{sc=Han}+)|[A-Za-z\d]+/gu)).flatMap(({ 0: word, 1: run, index }) =>
    run === undefined || run.length === 1
      ? [{ text: word.toLowerCase(), stem: stemOf(word.toLowerCase()), index }]
      : pairsOf(run).map((pair, at) => ({ text: pair, stem: pair, index: index + at })),
  );
  return terms.filter(({ text }) => !STOP_WORDS.has(text));
}

/** The terms of a query, without the names, numbers and addresses of a pasted message. */
export function termsOfQuery(query: string): readonly SearchTerm[] {
  const text = query.slice(0, QUERY_LENGTH_MAX).normalize("NFKC").replace(CHINESE_STOP_WORDS, " ");
  const all = termsOf(text);
  const shortened = text.replace(URL_PATTERN, (url) => ` ${url.match(MEANINGFUL_IN_URL)?.join(" ") ?? ""} `);
  const general = termsOf(PARTICULARS.reduce((rest, pattern) => rest.replace(pattern, " "), shortened));
  const terms = all.length <= TYPED_TERMS_MAX || general.length === 0 ? all : general;
  const meaningful = terms.filter((term) => !FILLER_WORDS.has(term.text));
  return meaningful.length < 2 ? terms : meaningful;
}

/** The stems that a query has only in its generic phrases. */
export function genericStemsOf(query: string): ReadonlySet<string> {
  const specific = new Set(termsOfQuery(query.replace(GENERIC_PHRASES, " ")).map(({ stem }) => stem));
  const generic = (query.match(GENERIC_PHRASES) ?? []).flatMap(termsOf).map(({ stem }) => stem);
  return new Set(generic.filter((stem) => !specific.has(stem)));
}

/** Some words of a query, with the book's words for them. */
export type Synonym = Readonly<Record<"asked" | "used", readonly SearchTerm[]>>;

export function synonymsIn(terms: readonly SearchTerm[], synonyms: Synonyms): readonly Synonym[] {
  return synonyms
    .filter(([other]) => hasPhrase(terms, termsOf(other)))
    .map(([other, used]) => ({ asked: termsOf(other), used: termsOf(used) }));
}

export function hasPhrase(terms: readonly SearchTerm[], phrase: readonly SearchTerm[]): boolean {
  return phraseOf(terms).includes(phraseOf(phrase));
}

/** The stems as one text, in which another phrase can be looked for. */
export function phraseOf(terms: readonly SearchTerm[]): string {
  return ` ${terms.map(({ stem }) => stem).join(" ")} `;
}

function stemOf(word: string): string {
  return word
    .replace(/(?<=\w{2}[^s])s$/, "")
    .replace(/(?<=\w{3})(?:ing|ed|ion|ure|e)$/, "")
    .replace(/(?<=\w{2})([a-z])\1$/, "$1")
    .replace(/y(?=$|nes$)/, "i");
}
