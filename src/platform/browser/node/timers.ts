/** Timers with Node.js' handles. They run on the timers of their Worker, which browsers do not slow down in a hidden tab. */
import { onNextTurn, setReferenced } from '../event-loop.ts';

/** Taken at the start, because the Worker of a pod puts ours in their place. */
const startTimer = globalThis.setTimeout.bind(globalThis);
const stopTimer = globalThis.clearTimeout.bind(globalThis);

const delayMsMax = 2 ** 31 - 1;

class Handle {
  protected isPending = false;
  private isReferenced = true;

  ref(): this {
    this.isReferenced = true;
    return this.setPending(this.isPending);
  }

  unref(): this {
    this.isReferenced = false;
    return this.setPending(this.isPending);
  }

  hasRef(): boolean {
    return this.isReferenced;
  }

  protected setPending(isPending: boolean): this {
    this.isPending = isPending;
    setReferenced(this, isPending && this.isReferenced);
    return this;
  }
}

/** The timers that a program has turned into a number, which clearTimeout accepts too. */
const numbered = new Map<number, Timeout>();
let lastNumber = 0;

class Timeout extends Handle {
  private readonly run: () => void;
  private readonly delayMs: number;
  private readonly repeats: boolean;
  private readonly number = ++lastNumber;
  private timer: ReturnType<typeof startTimer> | undefined;
  private isClosed = false;

  constructor(run: () => void, delayMs: number, repeats: boolean) {
    super();
    this.run = run;
    this.delayMs = delayMs >= 1 && delayMs <= delayMsMax ? Math.ceil(delayMs) : 1;
    this.repeats = repeats;
    this.refresh();
  }

  refresh(): this {
    if (this.isClosed) return this;
    stopTimer(this.timer);
    this.timer = startTimer(() => this.fire(), this.delayMs);
    return this.setPending(true);
  }

  close(): this {
    this.isClosed = true;
    stopTimer(this.timer);
    numbered.delete(this.number);
    return this.setPending(false);
  }

  [Symbol.toPrimitive](): number {
    if (this.isPending) numbered.set(this.number, this);
    return this.number;
  }

  private fire(): void {
    this.timer = undefined;
    if (this.repeats) this.refresh();
    try {
      this.run();
    } finally {
      if (this.timer === undefined) {
        numbered.delete(this.number);
        this.setPending(false);
      }
    }
  }
}

class Immediate extends Handle {
  constructor(run: () => void) {
    super();
    this.setPending(true);
    onNextTurn(() => {
      try {
        if (this.isPending) run();
      } finally {
        this.close();
      }
    });
  }

  close(): void {
    this.setPending(false);
  }
}

function bind<Args extends unknown[]>(run: (...args: Args) => void, args: Args, self: () => Handle): () => void {
  if (typeof run === 'function') return () => run.apply(self(), args);
  const error = new TypeError('The "callback" argument must be of type function');
  throw Object.assign(error, { code: 'ERR_INVALID_ARG_TYPE' });
}

/** Runs a function once, after a delay. */
export function setTimeout<Args extends unknown[]>(run: (...args: Args) => void, delayMs = 1, ...args: Args): Timeout {
  const timeout: Timeout = new Timeout(
    bind(run, args, () => timeout),
    delayMs,
    false,
  );
  return timeout;
}

/** Runs a function again and again. */
export function setInterval<Args extends unknown[]>(run: (...args: Args) => void, delayMs = 1, ...args: Args): Timeout {
  const timeout: Timeout = new Timeout(
    bind(run, args, () => timeout),
    delayMs,
    true,
  );
  return timeout;
}

/** Runs a function in the next turn of the event loop. */
export function setImmediate<Args extends unknown[]>(run: (...args: Args) => void, ...args: Args): Immediate {
  const immediate: Immediate = new Immediate(bind(run, args, () => immediate));
  return immediate;
}

/** Stops a timer, given as its handle or as its number. Ignores anything else. */
export function clearTimeout(timer: unknown): void {
  if (timer instanceof Timeout) timer.close();
  else if (typeof timer === 'number' || typeof timer === 'string') numbered.get(Number(timer))?.close();
}

export const clearInterval = clearTimeout;

/** Cancels what setImmediate has planned. */
export function clearImmediate(immediate: unknown): void {
  if (immediate instanceof Immediate) immediate.close();
}
