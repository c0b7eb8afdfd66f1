import type { Writable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { assertDefined, type Disposable } from '../../../base/index.ts';
import {
  encodedJson,
  encodeProtobuf,
  encodeProtobufEvent,
  type KubernetesObject,
  type ResourceDefinition,
} from '../../../kubernetes/api/index.ts';
import type { WatchEvent, WatchSink } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { Negotiated } from './content-negotiation.ts';
import type { HttpDeps } from './deps.ts';
import type { HttpCall } from './http-call.ts';
import { respondError } from './respond.ts';
import { type IncludeObject, toBookmarkTable, toPartialObject, toTable } from './table.ts';
import { warningHeader } from './warning-headers.ts';

/** A client with more unread bytes than this is disconnected, so that it can't fill the memory. */
const unreadBytesMax = 8 * 1024 * 1024;

export interface WatchForm {
  readonly negotiated: Negotiated;
  readonly definition: ResourceDefinition;
  readonly includeObject: IncludeObject;
}

/** Where a watch writes: an HTTP body, or WebSocket messages. */
export interface WatchOutput {
  write(bytes: Uint8Array): void;
  /** The number of bytes that the client has not read yet. */
  unreadBytes(): number;
  end(): void;
  destroy(): void;
}

/**
 * Answers a watch with JSON, one event per line, or with protobuf, one event per frame. The answer starts only after
 * the server had the chance to refuse, so a refusal is a normal error. As upstream, an expired revision leads to an
 * ERROR event.
 */
export function respondWatch(deps: HttpDeps, call: HttpCall, form: WatchForm): Promise<void> {
  return runWatch(deps, call, form, () =>
    bodyOutput(
      call.exchange.respondStream(200, {
        'content-type':
          form.negotiated.encoding === 'protobuf'
            ? 'application/vnd.kubernetes.protobuf;stream=watch'
            : 'application/json',
        ...(form.definition.deprecation === undefined ? {} : { warning: warningHeader(form.definition.deprecation) }),
      }),
    ),
  );
}

/** Runs a watch until one side ends it. `start` starts the answer, and is called at most once. Never rejects. */
export function runWatch(deps: HttpDeps, call: HttpCall, form: WatchForm, start: () => WatchOutput): Promise<void> {
  const { exchange } = call;
  return new Promise((resolve) => {
    let output: WatchOutput | undefined;
    let done = false;
    let subscription: Disposable | undefined; // the sink may be called before serveWatch() returns
    const encode = createEventEncoder(form, deps.clusterClock);
    const open = () => (output ??= start());
    const finish = () => {
      done = true;
      resolve();
    };
    const sink: WatchSink = {
      onEvents(events) {
        if (done) return;
        const out = open();
        const bytes = encodeAll(events, encode);
        out.write(bytes);
        exchange.answer.onEvents?.(events.length, bytes.length);
        if (out.unreadBytes() <= unreadBytesMax) return;
        subscription?.dispose();
        out.destroy();
        finish();
      },
      onClose(error) {
        if (done) return;
        if (error !== undefined && error.code !== 410 && output === undefined) {
          respondError(exchange, error);
        } else {
          const out = open();
          if (error !== undefined)
            out.write(
              form.negotiated.encoding === 'protobuf'
                ? protobufFrame('ERROR', error.status)
                : frame('ERROR', json(error.status)),
            );
          out.end();
        }
        finish();
      },
    };
    subscription = deps.apiServer.serveWatch(call, sink);
    if (done) subscription.dispose();
    exchange.onClose(() => {
      if (done) return;
      subscription?.dispose();
      finish();
    });
    // The client waits for the headers. If the server refuses the watch, it has done so by now.
    void nextTurn().then(() => {
      if (!done) open();
    });
  });
}

function bodyOutput(body: Writable): WatchOutput {
  return {
    write: (bytes) => void (body.destroyed || body.writableEnded || body.write(bytes)),
    unreadBytes: () => body.writableLength,
    end: () => void body.end(),
    destroy: () => void body.destroy(),
  };
}

type EventEncoder = (event: WatchEvent) => Uint8Array;

function encodeAll(events: readonly WatchEvent[], encode: EventEncoder): Uint8Array {
  const [first] = events;
  return events.length === 1 && first !== undefined ? encode(first) : Buffer.concat(events.map(encode));
}

function createEventEncoder(form: WatchForm, clock: Clock): EventEncoder {
  const { as, asVersion, encoding } = form.negotiated;
  if (encoding === 'protobuf')
    return as === 'object'
      ? sharedProtobufFrame
      : ({ type, object }) => protobufFrame(type, toPartialObject(object, asVersion));
  if (as === 'Table') {
    let withoutColumns = false;
    return ({ type, object }) => {
      if (type === 'BOOKMARK') return frame(type, json(toBookmarkTable(object, asVersion)));
      const table = toTable(object, form.definition, {
        version: asVersion,
        includeObject: form.includeObject,
        nowMs: clock.nowMs(),
        withoutColumns,
      });
      withoutColumns = true;
      return frame(type, json(table));
    };
  }
  if (as !== 'object') return ({ type, object }) => frame(type, json(toPartialObject(object, asVersion)));
  return sharedFrame;
}

const sharedFrame = sharing(({ type, object }) => frame(type, encodedJson(object)));
const sharedProtobufFrame = sharing(({ type, object }) => protobufFrame(type, object));

/** All watches of an event share its frame. They get it in the same turn, so frames are kept only that long. */
function sharing(make: EventEncoder): EventEncoder {
  const frames = new Map<WatchEvent<KubernetesObject>, Uint8Array>();
  return (event) => {
    const known = frames.get(event);
    if (known !== undefined) return known;
    const made = make(event);
    if (frames.size === 0) void nextTurn().then(() => frames.clear());
    frames.set(event, made);
    return made;
  };
}

function protobufFrame(type: string, object: object): Uint8Array {
  return encodeProtobufEvent(type, assertDefined(encodeProtobuf(object), 'the protobuf form of a watched object'));
}

const lineEnd = Buffer.from('}\n');
const lineStarts = new Map<string, Buffer>();

function frame(type: string, objectJson: Uint8Array): Uint8Array {
  let start = lineStarts.get(type);
  if (start === undefined) lineStarts.set(type, (start = Buffer.from(`{"type":"${type}","object":`, 'utf8')));
  return Buffer.concat([start, objectJson, lineEnd]);
}

function json(object: object): Uint8Array {
  return Buffer.from(JSON.stringify(object), 'utf8');
}
