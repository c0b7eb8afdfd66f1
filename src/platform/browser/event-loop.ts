/** What Node.js' event loop gives and a browser lacks: a count of what keeps a program alive, ticks, and a quick next turn. */

const referenced = new Set<object>();
let onIdle: (() => void) | undefined;

/** Says whether a timer, a socket or another handle keeps the program alive. */
export function setReferenced(handle: object, isReferenced: boolean): void {
  if (isReferenced) referenced.add(handle);
  else if (referenced.delete(handle) && referenced.size === 0) onIdle?.();
}

/** How many handles keep the program alive. */
export function countReferenced(): number {
  return referenced.size;
}

/**
 * Sets the one listener that is called whenever the count falls to 0. Promises that are still to run may raise it again,
 * so look once more after `onNextTurn`.
 */
export function onNoneReferenced(listener: () => void): void {
  onIdle = listener;
}

const turns: (() => void)[] = [];
let channel: InstanceType<typeof MessageChannel> | undefined;

/** Runs a function in a task of its own. A timer would wait for 4 ms. This keeps no program alive. */
export function onNextTurn(run: () => void): void {
  channel ??= new MessageChannel();
  // Under Node.js, a port with a listener keeps the process alive.
  if (turns.push(run) === 1) Object.assign(channel.port1, { onmessage: takeTurn });
  channel.port2.postMessage(0);
}

function takeTurn(): void {
  const run = turns.shift();
  if (turns.length === 0 && channel !== undefined) Object.assign(channel.port1, { onmessage: null });
  run?.();
}

/** How many functions wait for `onNextTurn`. */
export function countWaitingTurns(): number {
  return turns.length;
}

let ticks: (() => void)[] = [];

/**
 * Runs a function in a microtask. As in Node.js, no promise's reaction runs between two ticks, also if one tick adds the
 * next. Unlike there, reactions that were due before the first tick run before it.
 */
export function onNextTick(run: () => void): void {
  if (ticks.push(run) === 1) queueMicrotask(runTicks);
}

function runTicks(): void {
  let doneCount = 0;
  try {
    while (doneCount < ticks.length) ticks[doneCount++]?.();
  } finally {
    ticks = ticks.slice(doneCount); // some remain if one has thrown
    if (ticks.length > 0) queueMicrotask(runTicks);
  }
}
