import type { Image } from "../applications/images/image.ts";

/**
 * The words that a tag without a version can start with. Source: docker-library/official-images, library/*; the code
 * names are those of Debian and Ubuntu.
 */
const TAG_WORDS = new Set([
  ...["latest", "stable", "mainline", "edge", "lts", "innovation", "devel", "rolling", "rc", "nightly", "curl"],
  ...["alpine", "slim", "perl", "otel", "threaded", "musl", "glibc", "uclibc", "oracle", "oraclelinux", "ubi", "32bit"],
  ...["windowsservercore", "nanoserver", "oldstable", "oldoldstable", "testing", "unstable", "experimental", "sid"],
  ...["wheezy", "jessie", "stretch", "buster", "bullseye", "bookworm", "trixie", "forky", "duke"],
  ...["trusty", "xenial", "bionic", "focal", "jammy", "noble", "plucky", "questing", "resolute"],
]);

const TAG_FORMATS = { release: /^v\d\.\d+\.\d+(?:-(?:alpha|beta|rc)\.\d+)?$/, etcd: /^v?\d\.\d\.[1-3]?\d(?:-\d+)?$/ };
const VERSION = /^v?(\d+(?:\.\d+)*)/;
const DATE = /^20\d{6}\b/;
/** `alpine` of `alpine3.22-slim`. */
const LEADING_WORD = /^(32bit|[a-z]+)[\d.]*(?:-|$)/;

/**
 * Estimates whether the registry has this tag. It rejects unreleased versions and unknown words, so every real tag
 * passes, but so do some invented ones.
 */
export function hasTag({ names, versionsBelow, tags = [], tagForm, tagVariable }: Image, tag: string): boolean {
  if (tagVariable !== undefined) return tags.includes(tag);
  if (tagForm !== undefined && !TAG_FORMATS[tagForm].test(tag)) return false;
  if (DATE.test(tag) || tags.includes(tag)) return true;
  // Only Docker's official images keep to a known form; others add a leading `v`, or words such as `-flannel1`.
  if (names[0]?.includes("/") !== true && !hasOfficialForm(tag)) return false;
  if (TAG_WORDS.has(LEADING_WORD.exec(tag)?.[1] ?? "")) return true;
  const [, version] = VERSION.exec(tag) ?? [];
  return version !== undefined && isBelow(version, versionsBelow) && !UNRELEASED_VERSION.test(version);
}

/** No image of the catalogue has a minor or patch number of 90 or more. */
const UNRELEASED_VERSION = /\.(?:9\d|\d{3,})/;

/** Words that occur only after a dash. */
const SUFFIXES = new Set(["apache", "php", "alpha", "beta", "debian", "amd", "arm", "m", "v"]);

/** No official image of the catalogue writes a `v` before its version. */
function hasOfficialForm(tag: string): boolean {
  return !/^v\d/.test(tag) && tag.split("-").slice(1).every(isVariant);
}

function isVariant(part: string): boolean {
  const word = LEADING_WORD.exec(part)?.[1] ?? "";
  return /^\d/.test(part) || TAG_WORDS.has(word) || SUFFIXES.has(word);
}

function isBelow(version: string, limit: string): boolean {
  const parts = version.split(".").map(Number);
  const limits = limit.split(".").map(Number);
  const at = limits.findIndex((part, index) => (parts[index] ?? 0) !== part);
  return at >= 0 && (parts[at] ?? 0) < (limits[at] ?? 0);
}
