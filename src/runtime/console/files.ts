import { type World, writeFile } from "@workbook/engine";
import { HOME } from "@workbook/labs";

type FileTree = World["files"];

/** All files of the learner's machine by absolute path, without empty directories. */
export function filesOf(world: World): Readonly<Record<string, string>> {
  const files: Record<string, string> = {};
  const visit = (tree: FileTree): void => {
    if (tree === null) return;
    visit(tree.left);
    if (!tree.key.endsWith("/")) files[tree.key] = tree.value;
    visit(tree.right);
  };
  visit(world.files);
  return files;
}

/** The files below the learner's home, by the path that the page uses. Git's own files are part of the world's history instead. */
export function homeFilesOf(world: World): Readonly<Record<string, string>> {
  const homeFiles = Object.entries(filesOf(world)).filter(([path]) => isHomeFile(path));
  return Object.fromEntries(homeFiles.map(([path, text]) => [path.slice(HOME.length), text]));
}

export function isHomeFile(path: string): boolean {
  return path.startsWith(HOME) && !path.startsWith(`${HOME}.`) && !path.includes("/.git/");
}

/** The world with these files in the learner's home. Null deletes one. */
export function withHomeFiles(world: World, files: Readonly<Record<string, string | null>>): World {
  return Object.entries(files).reduce((next, [path, text]) => writeFile(next, HOME + path, text), world);
}
