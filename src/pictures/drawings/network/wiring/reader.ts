import type { Reader } from "../../contract.ts";
import { wiringOf, type WiringPicture } from "./wiring.ts";

export const wiringReader: Reader<"wiring", WiringPicture> = {
  read: wiringOf,
  showsTrouble: ({ packets }) => packets.some(({ isDelivered }) => !isDelivered),
  replay: ({ destination }) => ({ isEmpty: destination === "" }),
};
