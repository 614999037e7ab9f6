// The paths of the input, which have `/` between their parts.

export function isWithin(root: string, path: string): boolean {
  // A pipe is in no directory.
  return (root === "." && !/^\/|^<stdin>$/.test(path)) || path === root || path.startsWith(`${root}/`);
}

export function directoryOf(path: string): string {
  return path.includes("/") ? path.slice(0, path.lastIndexOf("/")) : ".";
}

export function joinPath(directory: string, path: string): string {
  const parts: string[] = [];
  for (const part of `${directory}/${path}`.split("/")) {
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "." && part !== "") parts.push(part);
  }
  return (directory.startsWith("/") ? "/" : "") + (parts.join("/") || ".");
}
