// Many tests prepare their directories with `cpSync` and `rmSync`, which can fail on Windows: see src/disk/files.mjs.
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { copyPath, removePath } from "../../src/disk/files.mjs";

fs.cpSync = (source, target) => copyPath(String(source), String(target));
fs.rmSync = (path) => removePath(String(path));
syncBuiltinESMExports();
