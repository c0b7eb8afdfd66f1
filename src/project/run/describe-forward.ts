import { type Message, message } from '../../base/index.ts';
import type { AppAddress } from '../../formats/messages/index.ts';
import { namespaceFlag } from './commands.ts';

/** Ports below this need rights on most computers. */
const userPortMin = 1024;

/** One indented line for each address. */
export const describeAddresses = (addresses: readonly AppAddress[]): readonly Message[] =>
  addresses.map((address) => message('{0} {1}', ' ', address.url ?? describeForward(address, addresses)));

/** How to reach a Service that has no address. Each of `all` gets a local port of its own, so that all can run at once. */
export function describeForward(address: AppAddress, all: readonly AppAddress[]): Message {
  const taken = new Set<number>();
  let localPort = 0;
  for (const { url, port = 80 } of all.slice(0, all.indexOf(address) + 1)) {
    if (url !== undefined) continue;
    localPort = port < userPortMin ? port + 8000 : port;
    while (taken.has(localPort)) localPort++;
    taken.add(localPort);
  }
  const { object, port = 80, flags = namespaceFlag(object.namespace) } = address;
  const words = ['port-forward', `service/${object.name}`, `${localPort}:${port}`, ...flags];
  return message('To reach {0} at {1}: {2}', object.name, `localhost:${localPort}`, `kubectl ${words.join(' ')}`);
}
