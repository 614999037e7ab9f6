// Gives the labs package access to its files. Under Node.js they are read from disk; a bundler replaces this module
// (see bundled.ts).
export { casesText, chapterIds, chapterSource, chapterText, textIds } from "./chapters.ts";
export { dataFiles } from "./generated.ts";
