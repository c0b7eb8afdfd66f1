import { setReferenced } from '../../../platform/browser/event-loop.ts';
import { type Connection, type Endpoint, systemError } from '../../../platform/browser/net/driver.ts';
import type { StreamAnswer } from '../processes/worker-messages.ts';
import { post } from './channel.ts';
import { countWork } from './usage.ts';

const receivers = new Map<number, (answer: StreamAnswer) => void>();

/** Gives an answer to its stream. */
export function settleStream(answer: StreamAnswer): void {
  receivers.get(answer.stream)?.(answer);
}

/** A stream that the lab's thread holds for this Worker. As in Node.js, it keeps the program alive while it waits. */
export function openStream(stream: number, ends?: { readonly local: Endpoint; readonly remote: Endpoint }): Connection {
  const waiting = new Map<StreamAnswer['type'], (answer: StreamAnswer) => void>();
  let isRef = true;
  const updateRef = () => setReferenced(waiting, isRef && waiting.size > 0);
  const answerTo = (type: StreamAnswer['type']) =>
    new Promise<StreamAnswer>((resolve) => {
      waiting.set(type, resolve);
      updateRef();
    });
  receivers.set(stream, (answer) => {
    waiting.get(answer.type)?.(answer);
    waiting.delete(answer.type);
    updateRef();
  });

  return {
    ...ends,
    async read() {
      post({ type: 'read', stream });
      const { bytes, isBroken } = await answerTo('read');
      if (isBroken) throw systemError('read', 'ECONNRESET');
      countWork('transfer');
      countWork('byte', bytes?.length ?? 0);
      return bytes;
    },
    async write(bytes) {
      countWork('transfer');
      countWork('byte', bytes.length);
      post({ type: 'write', stream, bytes: new Uint8Array(bytes) }); // a message copies the whole buffer behind a view
      if ((await answerTo('write')).isBroken) throw systemError('write', 'EPIPE');
    },
    end: () => post({ type: 'end', stream }),
    close(isReset) {
      post({ type: 'close', stream, isReset });
      receivers.delete(stream);
      waiting.clear();
      updateRef();
    },
    setRef(value) {
      isRef = value;
      updateRef();
    },
  };
}
