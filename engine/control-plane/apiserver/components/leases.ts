// The Leases that the control plane holds in kube-system, as a function of when its components have started and stopped.
// Follows client-go tools/leaderelection and kubernetes pkg/controlplane/apiserver/server.go, as observed in 1.34.3.
// Not modeled: a leader that exits because it cannot renew, and the Events of an election.
import type { Lease } from "../../../api/generated/types.ts";
import { base32OfHex } from "../../../foundations/formats/encoding/base32.ts";
import { sha256 } from "../../../foundations/formats/encoding/sha256.ts";
import { utf8 } from "../../../foundations/formats/encoding/utf8.ts";
import { rfc3339, rfc3339Micro } from "../../../foundations/formats/time.ts";
import { drawUuid, stream } from "../../../foundations/kernel/prng.ts";
import { hostOf, type Millis, type Moment, type Neighbour } from "../../../foundations/kernel/process.ts";

type History = Neighbour["history"];

/** One run of a component. */
interface Run {
  readonly from: Millis;
  readonly until: Millis;
  /** It was stopped, and not killed. */
  readonly hasShutDown: boolean;
}

const LEASE_SECONDS = 15;
const RETRY_MILLIS: Millis = 2000;

/** Undefined if no run of the component has been the leader yet. */
export function leaderLease(name: string, history: History, moment: Moment): Lease | undefined {
  const date = (at: Millis): string => rfc3339Micro(moment.epochMillis + at);
  let lease: Lease | undefined;
  for (const run of runsOf(history, moment.now)) {
    const { holderIdentity: holder = "", leaseTransitions = -1 } = lease?.spec ?? {};
    // A candidate counts the Lease's duration from when it first sees it, and then tries again.
    const acquiredAt = run.from + (holder === "" ? 0 : LEASE_SECONDS * 1000 + RETRY_MILLIS);
    if (acquiredAt > run.until) continue;
    const isReleased = run.hasShutDown && name === "kube-scheduler";
    const spec = {
      holderIdentity: isReleased ? "" : `${hostOf(moment.self)}_${uuidOf(name, run.from, moment)}`,
      leaseDurationSeconds: isReleased ? 1 : LEASE_SECONDS,
      acquireTime: date(isReleased ? run.until : acquiredAt),
      renewTime: date(isReleased ? run.until : run.until - ((run.until - acquiredAt) % RETRY_MILLIS)),
      leaseTransitions: leaseTransitions + 1,
    };
    lease = { ...(lease ?? newLease(name, acquiredAt, moment)), spec };
  }
  return lease;
}

const IDENTITY_RENEW_MILLIS: Millis = 10_000;

/** An API server announces itself with a Lease whose name is a hash of its host's. */
export function identityLease(history: History, moment: Moment): Lease {
  const host = hostOf(moment.self);
  const hash = sha256([host, "kube-apiserver"].flatMap((text) => [0, text.length, ...utf8(text)]));
  const name = `apiserver-${base32OfHex(`${hash.slice(0, 32)}0`, 26).toLowerCase()}`;
  const { now, epochMillis } = moment;
  const from = history.at(-1)?.at ?? 0;
  const lease = newLease(name, 0, moment);
  const labels = { "apiserver.kubernetes.io/identity": "kube-apiserver", "kubernetes.io/hostname": host };
  const spec = {
    holderIdentity: `${name}_${uuidOf(name, from, moment)}`,
    leaseDurationSeconds: 3600,
    renewTime: rfc3339Micro(epochMillis + now - ((now - from) % IDENTITY_RENEW_MILLIS)),
  };
  return { ...lease, metadata: { ...lease.metadata, labels }, spec };
}

/** A component without a start in its history has run since boot. */
function runsOf(history: History, now: Millis): readonly Run[] {
  const runs: Run[] = [];
  let from = history[0]?.reason === "ProcessStarted" ? undefined : 0;
  for (const { at, reason } of history) {
    if (from !== undefined) runs.push({ from, until: at, hasShutDown: reason === "ProcessStopped" });
    from = reason === "ProcessStarted" ? at : undefined;
  }
  return from === undefined ? runs : [...runs, { from, until: now, hasShutDown: false }];
}

function newLease(name: string, at: Millis, moment: Moment): Omit<Lease, "spec"> {
  const creationTimestamp = rfc3339(moment.epochMillis + at);
  const metadata = { name, namespace: "kube-system", uid: uuidOf(`${name} uid`, at, moment), creationTimestamp };
  return { kind: "Lease", apiVersion: "coordination.k8s.io/v1", metadata };
}

function uuidOf(name: string, at: Millis, { self }: Moment): string {
  return drawUuid(stream(at, `${self} ${name}`)).value;
}
