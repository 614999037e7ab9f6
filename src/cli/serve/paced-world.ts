import {
  advance,
  type ApiRequest,
  type Distance,
  forgetHistory,
  type FromServer,
  type Identity,
  letters,
  type Millis,
  say,
  send,
  type World,
} from "@workbook/engine";

/** Receives the messages of one exchange: the response, and then any watch events or stream data. */
export type Listener = (message: FromServer) => void;

/** A response without a body begins a watch or a stream; any other ends its exchange. */
function isLast(message: FromServer): boolean {
  return message.kind === "closed" || (message.kind === "response" && message.response.body !== undefined);
}

/** How far the world may run ahead of the clock to answer a request. Source: kube-apiserver --request-timeout, 60 s. */
const AHEAD_MILLIS_MAX: Millis = 60_000;

/** How often the world catches up with the clock. */
const TICK_MILLIS = 20;

/** The wall-clock time that one tick may use before it yields to clients. */
const TICK_BUDGET_MILLIS = 15;

/**
 * After a delivery, time runs at normal speed for this long so that the client can react. It is enough for `kubectl
 * rollout status` to exit.
 */
const REACTION_MILLIS = 60;

/** How often the world forgets its history. Source: kube-apiserver --etcd-compaction-interval. */
const HOUSEKEEPING_MILLIS: Millis = 300_000;

/** A clock that stands still (`--speed 0`) never reaches that interval, so work counts too. */
const HOUSEKEEPING_STEPS = 1_000_000;

/**
 * A world that follows the wall clock, and its clients' open exchanges. It holds all the state of `serve`.
 * The speed only shortens waits: time is accelerated while a client has a watch, a followed log or an exec open and has
 * received nothing recently.
 * Otherwise time runs normally, so a script sees what it would see on a real cluster.
 */
export class PacedWorld {
  #world: World;
  readonly #listeners = new Map<number, Listener>();
  /** The exchanges that have no response yet, with their deadlines in simulated time. */
  readonly #unanswered = new Map<number, Millis>();
  /** The world before the latest input, and the exchanges that sent it, until a client hears of a later world. */
  #checkpoint: { readonly world: World; readonly exchanges: number[] } | undefined;
  #batch: Promise<void> | undefined;
  readonly #timer: NodeJS.Timeout;
  readonly #speed: number;
  /** The time that the simulated clock should have reached. */
  #due: Millis;
  #dueUpdatedAt: number;
  #lastDeliveryAt: number;
  #failure: Error | undefined;
  #lastCompaction: { readonly now: Millis; readonly steps: number; readonly revision: number };

  constructor(world: World, speed: number) {
    this.#world = world;
    this.#speed = speed;
    this.#lastCompaction = { now: world.simulation.now, steps: world.simulation.steps, revision: 0 };
    this.#due = world.simulation.now;
    this.#dueUpdatedAt = performance.now();
    this.#lastDeliveryAt = this.#dueUpdatedAt;
    this.#timer = setInterval(() => this.#tick(), TICK_MILLIS);
  }

  get world(): World {
    return this.#world;
  }

  /** Why the world stopped, if it did: a broken invariant. */
  get failure(): Error | undefined {
    return this.#failure;
  }

  /**
   * Sends a request. `listener` gets the response during `answerNow` or `answerTogether`, and later messages as they
   * occur.
   */
  open(request: ApiRequest, identity: Identity | null, listener: Listener): number {
    const sent = send(this.#world, this.#inWorldTime(request), identity);
    this.#keepCheckpoint(sent.exchange);
    this.#world = sent.world;
    this.#unanswered.set(sent.exchange, this.#world.simulation.now + AHEAD_MILLIS_MAX);
    this.#listeners.set(sent.exchange, (message) => {
      if (message.kind === "response" || message.kind === "closed") this.#unanswered.delete(sent.exchange);
      if (isLast(message)) this.#listeners.delete(sent.exchange);
      listener(message);
    });
    return sent.exchange;
  }

  /** Advances the world until every request has a response or has reached its deadline. */
  answerNow(): void {
    this.#guard(() => {
      for (const [exchange, limit] of this.#unanswered)
        while (this.#unanswered.has(exchange) && this.#nextAt() <= limit) this.#step({ until: this.#nextAt() });
    });
    this.#unanswered.clear();
    this.#checkpoint = undefined;
  }

  /**
   * Calls `answerNow` once for all requests of this turn of the event loop. Batching saves a third of a busy server's
   * work.
   */
  answerTogether(): Promise<void> {
    this.#batch ??= new Promise((done) => {
      setImmediate(() => {
        this.#batch = undefined;
        this.answerNow();
        done();
      });
    });
    return this.#batch;
  }

  /** Converts a watch's `timeoutSeconds` from the client's clock to simulated time. */
  #inWorldTime(request: ApiRequest): ApiRequest {
    const seconds = Number(request.query?.["timeoutSeconds"] ?? "0");
    if (!(seconds > 0) || this.#speed <= 1) return request;
    return { ...request, query: { ...request.query, timeoutSeconds: String(Math.ceil(seconds * this.#speed)) } };
  }

  /** Sends another message on an open exchange. */
  sendMessage(message: { readonly id: number; readonly [field: string]: unknown }): void {
    this.#keepCheckpoint(message.id);
    this.#world = say(this.#world, message);
    this.#guard(() => this.#step({ for: 2 }));
    if (this.#unanswered.size === 0) this.#checkpoint = undefined;
  }

  #keepCheckpoint(exchange: number): void {
    this.#checkpoint ??= { world: this.#world, exchanges: [] };
    this.#checkpoint.exchanges.push(exchange);
  }

  /** Ends an exchange whose client has disconnected. */
  hangUp(exchange: number): void {
    if (this.#listeners.delete(exchange)) this.sendMessage({ kind: "hang-up", id: exchange });
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #nextAt(): Millis {
    return this.#world.simulation.agenda?.envelope.at ?? Number.POSITIVE_INFINITY;
  }

  #tick(): void {
    const target = this.#updateDue();
    const startedAt = performance.now();
    const mayGoOn = (): boolean =>
      this.#lastDeliveryAt < startedAt && performance.now() < startedAt + TICK_BUDGET_MILLIS;
    this.#guard(() => {
      while (this.#nextAt() <= target && mayGoOn()) this.#step({ until: this.#nextAt() });
      if (this.#nextAt() > target && mayGoOn() && target > this.#world.simulation.now) this.#step({ until: target });
    });
  }

  /**
   * Returns the time that the simulated clock should have reached. At speed 0, the world advances only to serve
   * requests.
   * A world that ran ahead for a response waits for the clock, and one that fell behind does not catch up.
   */
  #updateDue(): Millis {
    const now = performance.now();
    const reached = this.#world.simulation.now;
    const isAccelerated = this.#listeners.size > 0 && now - this.#lastDeliveryAt > REACTION_MILLIS;
    if (this.#due >= reached + 1 || isAccelerated) this.#due = reached;
    this.#due += (now - this.#dueUpdatedAt) * (isAccelerated ? this.#speed : Math.min(this.#speed, 1));
    this.#dueUpdatedAt = now;
    return Math.floor(this.#due);
  }

  #step(distance: Distance): void {
    this.#world = advance(this.#world, distance);
    this.#deliver();
    const { now, steps } = this.#world.simulation;
    const last = this.#lastCompaction;
    if (now - last.now < HOUSEKEEPING_MILLIS && steps - last.steps < HOUSEKEEPING_STEPS) return;
    const { world, revision } = forgetHistory(this.#world, last.revision);
    this.#world = world;
    this.#lastCompaction = { now, steps, revision };
  }

  #deliver(): void {
    const inbox = letters(this.#world);
    this.#world = inbox.world;
    if (inbox.letters.length === 0) return;
    this.#lastDeliveryAt = performance.now();
    this.#checkpoint = undefined;
    for (const message of inbox.letters) this.#listeners.get(message.id)?.(message);
  }

  /**
   * If the engine throws, the input that it was handling is taken back and gets an error. Without such an input, the
   * clock stops, and the error is saved for the clients and the process to report.
   */
  #guard(work: () => void): void {
    if (this.#failure !== undefined) return;
    try {
      work();
    } catch (error) {
      const failure = error instanceof Error ? error : new Error(String(error));
      if (this.#takeBack(failure)) return;
      this.#failure = failure;
      this.close();
    }
  }

  #takeBack({ message }: Error): boolean {
    if (this.#checkpoint === undefined) return false;
    const { world, exchanges } = this.#checkpoint;
    this.#checkpoint = undefined;
    // The failed exchanges keep their numbers, because their clients still hang up.
    this.#world = { ...world, visitors: this.#world.visitors };
    const text = `the simulation failed, and has undone this request: ${message}`;
    for (const id of exchanges)
      this.#listeners.get(id)?.(
        this.#unanswered.has(id)
          ? { kind: "response", id, response: { code: 500, body: text } }
          : { kind: "closed", id, status: { status: "Failure", message: text } },
      );
    return true;
  }
}
