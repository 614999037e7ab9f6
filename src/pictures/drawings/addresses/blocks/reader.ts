import type { Reader } from "../../contract.ts";
import { blocksOf, type BlocksPicture } from "./blocks.ts";

export const blocksReader: Reader<"blocks", BlocksPicture> = { read: blocksOf };
