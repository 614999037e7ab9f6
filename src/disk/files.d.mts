export function copyPath(source: string, target: string, options?: { readonly existing: "replace" | "keep" }): void;
export function removePath(path: string): void;
export function removeFile(path: string): void;
