import { blocksOf, type BlocksPicture } from "../blocks/blocks.ts";
import type { Reader } from "../../contract.ts";

export const prefixReader: Reader<"prefix", BlocksPicture> = { read: blocksOf };
