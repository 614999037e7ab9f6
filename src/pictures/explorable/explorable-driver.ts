// Drives an explorable in the page: keeps its settings and clock, and sends the engine one request at a time.
import { holds } from "@workbook/labs";
import { needsEngineToPlay } from "./explorable-display.ts";
import { settingsOf } from "./explorable-rules.ts";
import type { Action, ExplorableRequest, ExplorableCard, Snapshot, Values } from "../../runtime/protocol/explorable.ts";

export interface ExplorableEngine {
  readonly ask: (request: ExplorableRequest) => Promise<Snapshot>;
  readonly close: () => void;
}

export interface DriverState {
  readonly settings: Values;
  readonly snapshot: Snapshot;
  /** Counts the runs, so that a picture does not animate from one into the next. */
  readonly run: number;
  /** The facts at the end of the run before this one. */
  readonly previous: Values | undefined;
  /** The playhead, from 0 to 1, in the run or in a live cluster's recent history. */
  readonly share: number;
  readonly isPlaying: boolean;
  readonly status: "still" | "loading" | "ready";
  /** Whether the reader waits for the engine to load. */
  readonly isAwaited: boolean;
  readonly hasActed: boolean;
  readonly failure: string | undefined;
}

/** A paused cluster jumps this far after an action, to show its effect. */
const JUMP_MILLIS = 6000;
const FRAME_MILLIS = 80;
/** How far a live cluster can be rewound: about half a minute. */
const HISTORY_FRAMES = 400;
/** A live cluster's history grows, so it pauses when the reader has left it alone for this long. */
const IDLE_MILLIS = 10 * 60_000;

export class Driver {
  private state: DriverState;
  private readonly card: ExplorableCard;
  private readonly connect: () => ExplorableEngine;
  private readonly listeners = new Set<() => void>();
  private engine: ExplorableEngine | undefined;
  private isBusy = false;
  private needsRun = true;
  private queue: ExplorableRequest[] = [];
  private mayMove = false;
  /** Where the playhead goes when the requested run arrives. Until then, the figure stands still. */
  private nextShare: number | undefined;
  /** A live cluster's latest snapshots. */
  private history: Snapshot[] = [];
  /** The playback position within the film. */
  private filmMillis = 0;
  // The time since the last frame.
  private pendingMillis = 0;
  // The time since the reader's last action.
  private idleMillis = 0;

  constructor(card: ExplorableCard, connect: () => ExplorableEngine) {
    this.card = card;
    this.connect = connect;
    this.state = {
      settings: settingsOf(card.spec),
      snapshot: card.first,
      run: 0,
      previous: undefined,
      share: 1,
      isPlaying: false,
      status: "still",
      isAwaited: false,
      hasActed: false,
      failure: undefined,
    };
  }

  readonly current = (): DriverState => this.state;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  /** Loads the engine, which continues from the frame that is shown. */
  readonly start = (): void => {
    if (this.engine !== undefined) return;
    this.engine = this.connect();
    this.update({ status: "loading", failure: undefined });
    void this.sendNextRequest();
  };

  readonly close = (): void => {
    this.engine?.close();
    this.engine = undefined;
    this.needsRun = true;
    this.isBusy = false;
  };

  /** A figure that may move plays by itself. Otherwise it shows the end of each run. */
  readonly allowMotion = (mayMove: boolean): void => {
    this.mayMove = mayMove && (this.isLive() || this.card.spec.seconds !== undefined);
    if (this.nextShare !== undefined) this.nextShare = this.startingShare(0);
    this.play(this.mayMove);
  };

  readonly play = (isPlaying: boolean): void => {
    this.idleMillis = 0;
    if (isPlaying && this.state.share === 1 && !this.isLive()) {
      const opening = this.state.status === "ready" ? undefined : this.card.opening;
      this.update({ share: 0, snapshot: opening ?? this.state.snapshot });
    }
    this.update({ isPlaying });
  };

  readonly seek = (share: number): void => {
    this.update({ isPlaying: false });
    this.movePlayhead(share);
    void this.sendNextRequest();
  };

  readonly set = (control: string, value: unknown): void => {
    if (this.state.settings[control] === value) return;
    const { enter, min, add, playsFrom } = this.card.spec.controls?.[control] ?? {};
    this.update({ settings: { ...this.state.settings, [control]: value } });
    if (enter !== undefined && this.state.status === "ready") return this.act({ kind: "set", control, value });
    this.update({ hasActed: true });
    // While the reader drags a slider, a drawing follows with its last frame, which shows the whole run.
    const showsEnd = min !== undefined && add === undefined && !needsEngineToPlay(this.card.spec);
    this.rerun(playsFrom ?? (showsEnd ? 1 : 0));
  };

  readonly restart = (overrides: Values = {}): void => {
    this.filmMillis = 0;
    this.queue = [];
    this.update({ settings: settingsOf(this.card.spec, overrides), hasActed: false });
    this.rerun(0);
  };

  /** An action applies to the cluster's present, so it ends a look at the past. */
  readonly act = (action: Action): void => {
    this.idleMillis = 0;
    if (this.state.share < 1) this.play(this.mayMove);
    this.movePlayhead(1);
    this.queue.push({ kind: "act", action });
    if (!this.state.isPlaying) this.queue.push({ kind: "pass", millis: JUMP_MILLIS });
    this.update({ hasActed: true, isAwaited: this.state.status !== "ready" });
    this.start();
    void this.sendNextRequest();
  };

  /** Advances playback by the real time that has passed while the figure was in view. */
  readonly tick = (millis: number): void => {
    const { isPlaying, isAwaited } = this.state;
    if (!isPlaying || isAwaited || this.nextShare !== undefined) return;
    this.pendingMillis = Math.min(this.pendingMillis + millis, 5 * FRAME_MILLIS);
    if (this.isLive()) this.advanceCluster(millis);
    else this.advanceRun(millis);
    void this.sendNextRequest();
  };

  private advanceRun(millis: number): void {
    const { spec } = this.card;
    if (needsEngineToPlay(spec) && this.state.status !== "ready") return;
    const next = this.state.share + millis / ((spec.seconds ?? 1) * 1000);
    const share = next < 1 || spec.repeatsFrom === undefined ? Math.min(1, next) : spec.repeatsFrom + (next - 1);
    this.update({ share, isPlaying: share < 1 });
  }

  private advanceCluster(millis: number): void {
    const { film, first } = this.card;
    const { share, status } = this.state;
    if (share < 1) {
      this.pendingMillis = 0;
      this.movePlayhead(Math.min(1, share + millis / (Math.max(1, this.history.length) * FRAME_MILLIS)));
    } else if (status === "ready") {
      this.idleMillis += millis;
      if (this.idleMillis > IDLE_MILLIS) this.update({ isPlaying: false });
    } else if (film !== undefined) {
      this.filmMillis = (this.filmMillis + millis) % (film.at(-1)?.now ?? 1);
      this.update({ snapshot: film.find(({ now }) => now >= this.filmMillis) ?? first });
    }
  }

  private movePlayhead(share: number): void {
    const past = this.history[Math.round(share * (this.history.length - 1))];
    this.update({ share, snapshot: past ?? this.state.snapshot });
  }

  private isLive(): boolean {
    return this.card.spec.speed !== undefined;
  }

  private startingShare(wanted: number): number {
    return this.mayMove && !this.isLive() ? wanted : 1;
  }

  private rerun(from: number): void {
    this.needsRun = true;
    this.nextShare = this.startingShare(from);
    this.update({ isAwaited: this.state.status !== "ready" });
    this.start();
    void this.sendNextRequest();
  }

  private update(change: Partial<DriverState>): void {
    if (Object.entries(change).every(([key, value]) => Reflect.get(this.state, key) === value)) return;
    this.state = { ...this.state, ...change };
    for (const listener of this.listeners) listener();
  }

  private nextRequest(): ExplorableRequest | undefined {
    const { spec } = this.card;
    const { settings, share, snapshot, isPlaying } = this.state;
    if (this.needsRun) {
      this.needsRun = false;
      return { kind: "begin", spec, settings, share: this.nextShare ?? share };
    }
    const isFrameDue = isPlaying ? this.pendingMillis >= FRAME_MILLIS : !this.isLive();
    if (this.queue.length > 0 || !isFrameDue) return this.queue.shift();
    const { pendingMillis } = this;
    this.pendingMillis = 0;
    if (spec.speed !== undefined) {
      const speed = spec.hurry !== undefined && holds(spec.hurry.when, snapshot.values) ? spec.hurry.speed : spec.speed;
      return { kind: "pass", millis: Math.round(pendingMillis * speed) };
    }
    const isBehind = needsEngineToPlay(spec) && snapshot.now !== Math.round(share * snapshot.length);
    return isBehind ? { kind: "look", share } : undefined;
  }

  private receive(request: ExplorableRequest, snapshot: Snapshot): void {
    const { state, nextShare } = this;
    const hasFilm = this.card.film !== undefined;
    if (request.kind === "begin") this.history = [];
    if (this.isLive() && !hasFilm) this.history = [...this.history.slice(1 - HISTORY_FRAMES), snapshot];
    if (request.kind !== "begin" || nextShare === undefined) {
      const isRewound = this.isLive() && state.share < 1;
      return this.update({ snapshot: isRewound ? state.snapshot : snapshot, status: "ready", isAwaited: false });
    }
    if (!this.needsRun) this.nextShare = undefined;
    const hasSeenPrevious = state.hasActed && state.share === 1 && !this.isLive();
    this.update({
      snapshot,
      status: "ready",
      isAwaited: false,
      run: state.run + Number(!hasFilm),
      previous: hasSeenPrevious ? state.snapshot.values : undefined,
      share: nextShare,
      isPlaying: this.isLive() ? state.isPlaying : nextShare < 1,
    });
  }

  private async sendNextRequest(): Promise<void> {
    const { engine } = this;
    const request = engine === undefined || this.isBusy ? undefined : this.nextRequest();
    if (engine === undefined || request === undefined) return;
    this.isBusy = true;
    try {
      let snapshot = await engine.ask(request);
      const isFirst = this.state.status !== "ready";
      // Catch up with the film, which kept playing while the engine loaded.
      if (isFirst && this.card.film !== undefined && this.filmMillis > 0)
        snapshot = await engine.ask({ kind: "pass", millis: this.state.snapshot.now });
      if (isFirst) this.pendingMillis = 0;
      this.receive(request, snapshot);
      this.isBusy = false;
    } catch (error) {
      // Closing the engine cancels its request.
      if (this.engine !== engine) return;
      this.close();
      this.queue = [];
      this.nextShare = undefined;
      const failure = error instanceof Error ? error.message : String(error);
      this.update({ failure, status: "still", isPlaying: false, isAwaited: false });
    }
    await this.sendNextRequest();
  }
}
