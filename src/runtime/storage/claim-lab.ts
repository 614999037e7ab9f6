const EVERY_LAB = "workbook.labs";

/**
 * Makes this tab the only one that works on a lab. The tab that claimed it last wins, and `onLost` tells the other one.
 * No lock is stored, so a crashed tab leaves nothing behind. Returns the function that withdraws the claim.
 */
export function claimLab(lab: string, onLost: () => void): () => void {
  const channel = new BroadcastChannel(`workbook.lab.${lab}`);
  // The random part decides between tabs that open in the same millisecond, as when a browser restores a session.
  const claim = Date.now() + Math.random();
  channel.addEventListener("message", ({ data }: MessageEvent<number>) => {
    if (data > claim) onLost();
    else if (data < claim) channel.postMessage(claim);
  });
  channel.postMessage(claim);
  const common = new BroadcastChannel(EVERY_LAB);
  common.addEventListener("message", onLost);
  return () => [channel, common].forEach((one) => one.close());
}

/** Every tab loses its claims. */
export function revokeClaims(): void {
  const common = new BroadcastChannel(EVERY_LAB);
  common.postMessage("revoked");
  common.close();
}
