import type { Reader } from "../contract.ts";
import { wiringOf, type WiringPicture } from "./wiring.ts";

export const wiringReader: Reader<"wiring", WiringPicture> = { read: wiringOf };
