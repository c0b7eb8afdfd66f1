/** The package `events`, with what Node.js has added since: signals for `once`, and `on`. */
import EventEmitter from 'events/events.js';
import { abortErrorOf } from '../abort-error.ts';

export { EventEmitter };

type Source = NodeJS.EventEmitter | EventTarget;
type Listener = (...args: unknown[]) => void;

interface Options {
  readonly signal?: AbortSignal | undefined;
  /** Events that end the iteration. */
  readonly close?: readonly string[];
}

/** Resolves with the arguments of the next such event. Rejects at an `error` event. */
export async function once(source: Source, name: string, options: Options = {}): Promise<unknown[]> {
  if (options.signal?.aborted) throw abortErrorOf(options.signal);
  return new Promise((resolve, reject) => {
    const onEvent: Listener = (...args) => {
      stop();
      resolve(args);
    };
    const stop = subscribe(source, name, options, { onEvent, onError: reject });
  });
}

/** The arguments of all such events from now on. Throws at an `error` event, after the events before it. */
export function on(source: Source, name: string, options: Options = {}): AsyncIterableIterator<unknown[]> {
  if (options.signal?.aborted) throw abortErrorOf(options.signal);
  const events: unknown[][] = [];
  const failures: unknown[] = [];
  const waiting: (() => void)[] = [];
  let isOver = false;
  const wake = () => {
    for (const resolve of waiting.splice(0)) resolve();
  };
  const end = (...errors: unknown[]) => {
    failures.push(...errors);
    isOver = true;
    stop();
    wake();
  };
  const onEvent: Listener = (...args) => {
    events.push(args);
    wake();
  };
  const stop = subscribe(source, name, options, { onEvent, onError: end, onClose: () => end() });
  return {
    async next() {
      while (events.length === 0 && !isOver) await new Promise<void>((resolve) => waiting.push(resolve));
      const value = events.shift();
      if (value !== undefined) return { value, done: false };
      if (failures.length > 0) throw failures.pop();
      return { value: undefined, done: true };
    },
    async return() {
      end();
      return { value: undefined, done: true };
    },
    [Symbol.asyncIterator]() {
      return this;
    },
  };
}

/** Returns a function that removes all listeners. An error removes them too. */
function subscribe(
  source: Source,
  name: string,
  { signal, close = [] }: Options,
  { onEvent, onError, onClose }: { onEvent: Listener; onError(error: unknown): void; onClose?: Listener },
): () => void {
  const fail = (error: unknown) => {
    stop();
    onError(error);
  };
  const removers = [listen(source, name, onEvent)];
  if (name !== 'error' && 'on' in source) removers.push(listen(source, 'error', fail));
  if (signal !== undefined) removers.push(listen(signal, 'abort', () => fail(abortErrorOf(signal))));
  if (onClose !== undefined) removers.push(...close.map((each) => listen(source, each, onClose)));
  const stop = () => {
    for (const remove of removers) remove();
  };
  return stop;
}

function listen(source: Source, name: string, listener: Listener): () => void {
  if ('on' in source) {
    source.on(name, listener);
    return () => source.removeListener(name, listener);
  }
  source.addEventListener(name, listener);
  return () => source.removeEventListener(name, listener);
}

/** Sets when emitters warn of a leak. A browser's EventTarget never warns. */
export function setMaxListeners(count: number, ...sources: Source[]): void {
  if (sources.length === 0) EventEmitter.defaultMaxListeners = count;
  for (const source of sources) if ('setMaxListeners' in source) source.setMaxListeners(count);
}
