import type { Reader } from "../../contract.ts";
import { spreadOf, type SpreadPicture } from "./spread.ts";

export const spreadReader: Reader<"spread", SpreadPicture> = { read: spreadOf };
