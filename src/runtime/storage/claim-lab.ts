import { onPageRestored } from "./page-restore.ts";

const EVERY_LAB = "workbook.labs";

/** A page that was `restored` from the browser's cache may have missed a claim, so it must open the stored work again. */
export type ClaimLoss = "elsewhere" | "restored";

/**
 * Makes this tab the only one that works on a lab. The tab that claimed it last wins, and `onLost` tells the other one.
 * No lock is stored, so a crashed tab leaves nothing behind. Returns the function that withdraws the claim.
 */
export function claimLab(lab: string, onLost: (cause: ClaimLoss) => void): () => void {
  const channel = new BroadcastChannel(`workbook.lab.${lab}`);
  // The random part decides between tabs that open in the same millisecond, as when a browser restores a session.
  const claim = Date.now() + Math.random();
  channel.addEventListener("message", ({ data }: MessageEvent<number>) => {
    if (data > claim) onLost("elsewhere");
    else if (data < claim) channel.postMessage(claim);
  });
  channel.postMessage(claim);
  const common = new BroadcastChannel(EVERY_LAB);
  common.addEventListener("message", () => onLost("elsewhere"));
  const stopListening = onPageRestored(() => onLost("restored"));
  return () => {
    stopListening();
    for (const one of [channel, common]) one.close();
  };
}

/** Every tab loses its claims. */
export function revokeClaims(): void {
  const common = new BroadcastChannel(EVERY_LAB);
  common.postMessage("revoked");
  common.close();
}
