import crypto from 'node:crypto';
import { setReferenced } from '../../../platform/browser/event-loop.ts';
import { countWork } from './usage.ts';

type Method = (...args: unknown[]) => Promise<unknown>;

/** The program's `node:crypto`. What the browser computes on another thread keeps the program alive. */
export function createCrypto(): object {
  const subtle = Object.getPrototypeOf(crypto.subtle) as Record<string, Method>;
  for (const name of Object.keys(subtle)) {
    const compute = subtle[name] as Method;
    subtle[name] = function (...args) {
      const computing = compute.apply(this, args);
      setReferenced(computing, true);
      return computing.finally(() => setReferenced(computing, false));
    };
  }
  return { ...crypto, pbkdf2 };
}

/** The guestbook uses this to load its CPU. */
function pbkdf2(...[password, salt, rounds, keyBytes, digest, done]: Parameters<typeof crypto.pbkdf2>): void {
  const onDone: typeof done = (error, key) => {
    setReferenced(onDone, false);
    countWork('hashRound', rounds);
    done(error, key);
  };
  crypto.pbkdf2(password, salt, rounds, keyBytes, digest, onDone);
  setReferenced(onDone, true);
}
