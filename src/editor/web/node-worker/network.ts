import type { StartMessage } from '../../../images/nodejs/node-messages.ts';
import { setReferenced } from '../../../platform/browser/event-loop.ts';
import { type Endpoint, type NetDriver, systemError } from '../../../platform/browser/net/driver.ts';
import { isIP } from '../../../platform/browser/node/net.ts';
import type { Accepted } from '../processes/worker-messages.ts';
import { ask, post, tell } from './channel.ts';
import { refuse } from './end.ts';
import { openStream } from './streams.ts';
import { countWork } from './usage.ts';

const listeners = new Map<number, (accepted: Accepted) => void>();
/** Linux: ip_local_port_range. The runtime does not tell a connection's own port. */
const freePorts = { first: 32_768, count: 28_232 };

/** Gives a connection to its server. */
export function acceptConnection(accepted: Accepted): void {
  const accept = listeners.get(accepted.listener);
  if (accept === undefined) post({ type: 'close', stream: accepted.stream, isReset: true });
  else accept(accepted);
}

/** The transport of `node:net` that listens and connects as the pod. */
export function createPodDriver({ ip: podIp }: StartMessage): NetDriver {
  return {
    async listen(at, accept) {
      const { address: host, port } = toTcp(at);
      const answer = await ask((id) => ({ type: 'listen', id, port, address: host, isShared: false }));
      if (answer.port === undefined) throw networkError('listen', answer.error?.code, host, port);

      const { id } = answer;
      const local = { address: answer.addresses?.[0] ?? host, port: answer.port };
      const mapped = (address: string) => (local.address === '::' ? `::ffff:${address}` : address);
      listeners.set(id, ({ stream, ip, port: remotePort }) => {
        countWork('connection');
        const own = { address: mapped(ip.startsWith('127.') ? '127.0.0.1' : podIp), port: local.port };
        accept(openStream(stream, { local: own, remote: { address: mapped(ip), port: remotePort } }));
      });
      post({ type: 'serve', listener: id });
      setReferenced(local, true);
      return {
        local,
        setRef: (isRef) => setReferenced(local, isRef),
        close() {
          listeners.delete(id);
          tell({ type: 'close', id });
          post({ type: 'unserve', listener: id });
          setReferenced(local, false);
        },
      };
    },
    async connect(to) {
      const { address: host, port } = toTcp(to);
      countWork('connection');
      const answer = await ask((id) => ({ type: 'connect', id, host, port }));
      if (answer.port === undefined) throw networkError('connect', answer.error?.code, host, port);

      post({ type: 'join', stream: answer.id, port: answer.port });
      return openStream(answer.id, {
        local: { address: podIp, port: freePorts.first + (answer.id % freePorts.count) },
        remote: { address: isIP(host) === 0 ? podIp : host, port },
      });
    },
  };
}

function toTcp({ address, port }: Endpoint): Required<Endpoint> {
  return { address: address === 'localhost' ? '127.0.0.1' : address, port: port ?? refuse('net.Socket({ path })') };
}

function networkError(syscall: string, given: string | undefined, address: string, port: number): Error {
  const code = given ?? 'ECONNREFUSED';
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN')
    return Object.assign(systemError('getaddrinfo', code), {
      message: `getaddrinfo ${code} ${address}`,
      hostname: address,
    });
  const error = systemError(syscall, code, { address, port });
  if (code === 'EACCES') error.message = `${syscall} EACCES: permission denied ${address}:${port}`;
  return error;
}
