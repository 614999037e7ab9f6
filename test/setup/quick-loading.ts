import { enableCompileCache } from "node:module";

// Keeps the engine's stripped and compiled sources between runs.
enableCompileCache();
