import { sendBookmark } from "./watching/bookmarks.ts";
import { bootstrapService } from "./bootstrap/bootstrap.ts";
import { OWN_SERVICE_WAKE } from "./bootstrap/own-service.ts";
import { REPAIR_WAKE } from "./allocation/schedule-repair.ts";
import { repairAddresses } from "./allocation/repair.ts";
import { requestReload } from "./encryption/encryption.ts";
import { get } from "../../foundations/kernel/sorted-map.ts";
import { failOverdueRequests } from "./storage/consistent-read.ts";
import { handleWebhookTimer } from "./webhooks/responses.ts";
import { HOOK_WAKE } from "./webhooks/calls.ts";
import { PROXY_WAKE, handleProxyTimeout } from "./proxying/calls.ts";
import { DEADLINE_WAKE, type ServerTurn } from "./state.ts";
import { BOOKMARK_WAKE, closeWatch } from "./watching/request.ts";

/** Dispatches a timer by its key. */
export function handleWake(turn: ServerTurn, key: string): void {
  if (key === DEADLINE_WAKE) return failOverdueRequests(turn);
  if (key === OWN_SERVICE_WAKE) return bootstrapService(turn);
  if (key === "encryption") return requestReload(turn);
  if (key === "leases") return void turn.effects.push({ kind: "survey", id: 0 });
  if (key === REPAIR_WAKE) return repairAddresses(turn);
  if (key.startsWith(BOOKMARK_WAKE)) return sendBookmark(turn, key.slice(BOOKMARK_WAKE.length));
  if (key.startsWith(HOOK_WAKE)) return handleWebhookTimer(turn, Number(key.slice(HOOK_WAKE.length)));
  if (key.startsWith(PROXY_WAKE)) return handleProxyTimeout(turn, Number(key.slice(PROXY_WAKE.length)));
  if (!key.startsWith("watch-end ")) return;
  const stream = key.slice("watch-end ".length);
  const open = get(turn.state.streams, stream);
  if (open?.kind !== "watch") return;
  closeWatch(turn, stream, open.prefix);
  const space = stream.lastIndexOf(" ");
  const id = Number(stream.slice(space + 1));
  turn.effects.push({ kind: "send", to: stream.slice(0, space), message: { kind: "closed", id } });
}
