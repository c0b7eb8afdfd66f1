import type { LookupAddress } from 'node:dns';
import type { LookupFunction } from 'node:net';

/** All addresses of a host, from the computer's resolver. Rejects with the system's code. */
export function resolveHost(host: string): Promise<LookupAddress[]> {
  return process.getBuiltinModule('node:dns').promises.lookup(host, { all: true });
}

/** Makes a socket dial the addresses that `resolve` has checked. A second lookup could give other ones. */
export function lookupWith(resolve: typeof resolveHost): LookupFunction {
  return (host, { all }, done) =>
    void resolve(host).then(
      (found) => (all ? done(null, found) : done(null, found[0]?.address ?? '', found[0]?.family)),
      (error: Error) => done(error, ''),
    );
}
