import { isIPv4, resolveName } from './addresses.ts';
import { type Connection, type Endpoint, type NetDriver, systemError } from './driver.ts';

/** A writer waits while this much is unread. */
const unreadBytesMax = 256 * 1024;
/** Linux: ip_local_port_range. */
const freePorts = { first: 32_768, count: 28_232 };

interface OpenPort {
  readonly local: Endpoint;
  readonly accept: (connection: Connection) => void;
}

/** TCP and Unix sockets in memory. It has no other host than 127.0.0.0/8 and ::1. */
export function createLoopback(): NetDriver {
  const open = new Set<OpenPort>();
  // An address that was saved before a reload should not lead to another server now.
  let portsGiven = Math.floor(Math.random() * freePorts.count);
  const freePort = (): number => {
    const port = freePorts.first + (portsGiven++ % freePorts.count);
    return [...open].some(({ local }) => local.port === port) ? freePort() : port;
  };
  return {
    async listen(at, accept) {
      const local = at.port === undefined ? at : { address: resolveName(at.address), port: at.port || freePort() };
      if (local.port !== undefined && !isOwn(local.address)) throw systemError('listen', 'EADDRNOTAVAIL', at);
      if ([...open].some((other) => covers(other.local, local) || covers(local, other.local)))
        throw systemError('listen', 'EADDRINUSE', local);
      const port = { local, accept };
      open.add(port);
      return { local, close: () => void open.delete(port) };
    },
    async connect(to) {
      await nextTurn();
      const isPath = to.port === undefined;
      const targets = isPath ? [to] : addressesOf(to.address).map((address) => ({ ...to, address }));
      for (const target of targets) {
        if (!isPath && !isOwn(target.address)) throw systemError('connect', 'ENETUNREACH', target);
        const port = [...open].find(({ local }) => covers(local, target));
        if (port === undefined) continue;
        const source = isPath ? target : { address: isIPv4(target.address) ? '127.0.0.1' : '::1', port: freePort() };
        const [up, down] = [new Pipe(), new Pipe()];
        setImmediate(() => port.accept(join(up, down, target, source)));
        return join(down, up, source, target);
      }
      throw systemError('connect', isPath ? 'ENOENT' : 'ECONNREFUSED', targets[0]);
    },
  };
}

function addressesOf(host: string): string[] {
  if (host === '0.0.0.0') return ['127.0.0.1'];
  if (host === '::') return ['::1'];
  const address = resolveName(host);
  return address === host ? [address] : [address, '::1'];
}

function isOwn(address: string): boolean {
  return address.startsWith('127.') || ['::1', '::', '0.0.0.0'].includes(address);
}

function covers(port: Endpoint, { address, port: number }: Endpoint): boolean {
  if (port.port !== number) return false;
  return port.address === address || port.address === '::' || (port.address === '0.0.0.0' && isIPv4(address));
}

function nextTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

function join(incoming: Pipe, outgoing: Pipe, local: Endpoint, remote: Endpoint): Connection {
  let hasWrittenInVain = false;
  return {
    local,
    remote,
    read: () => incoming.read(),
    async write(bytes) {
      if (!outgoing.isAbandoned) return outgoing.write(bytes);
      // As in TCP, the first write still succeeds. The turn lets the peer's last answer be read before the failure.
      await nextTurn();
      if (hasWrittenInVain) throw systemError('write', 'EPIPE');
      hasWrittenInVain = true;
    },
    end: () => outgoing.end(),
    close(isReset) {
      incoming.abandon();
      outgoing.end(isReset);
    },
  };
}

/** One direction of a connection. */
class Pipe {
  /** Whether the reader has gone. */
  isAbandoned = false;
  private chunks: Buffer[] = [];
  private unreadBytes = 0;
  private ending: 'end' | 'reset' | undefined;
  private wakeReader: (() => void) | undefined;
  private wakeWriter: (() => void) | undefined;

  async write(bytes: Uint8Array): Promise<void> {
    for (let start = 0; start < bytes.length && !this.isAbandoned && this.ending === undefined;) {
      const part = Buffer.from(bytes.subarray(start, start + unreadBytesMax - this.unreadBytes));
      start += part.length;
      this.chunks.push(part);
      this.unreadBytes += part.length;
      this.wakeReader?.();
      if (this.unreadBytes === unreadBytesMax) await new Promise<void>((resolve) => (this.wakeWriter = resolve));
    }
  }

  async read(): Promise<Uint8Array | undefined> {
    if (this.unreadBytes === 0 && this.ending === undefined)
      await new Promise<void>((resolve) => (this.wakeReader = resolve));
    await nextTurn(); // two busy ends must not keep timers and the keyboard waiting
    const { chunks } = this;
    if (chunks.length === 0 && this.ending === 'reset') throw systemError('read', 'ECONNRESET');
    this.empty();
    return chunks.length > 1 ? Buffer.concat(chunks) : chunks[0];
  }

  end(isReset = false): void {
    this.ending = isReset ? 'reset' : (this.ending ?? 'end');
    this.wakeReader?.();
  }

  abandon(): void {
    this.isAbandoned = true;
    this.empty();
  }

  private empty(): void {
    this.chunks = [];
    this.unreadBytes = 0;
    this.wakeWriter?.();
  }
}
