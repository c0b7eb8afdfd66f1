import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { createMutex, type Disposable, messageOf, lazyLoad } from '../../../base/index.ts';
import type { World } from '../../../platform/index.ts';
import type { Member, Members } from '../members.ts';
import type { Room } from '../wire/server/index.ts';
import type { ServerTls } from '../wire/server/server.ts';
import { createBurstWait } from './connection-burst.ts';

const host = '127.0.0.1';

export interface DoorOptions {
  readonly world: Pick<World, 'clock' | 'random' | 'processes'>;
  /** Called when a client connects. */
  readonly tls: () => Promise<ServerTls>;
  /** The addresses of the last start, in the order of the members. Each keeps its port if that is free. */
  readonly endpointsBefore?: readonly string[];
  readonly log: (line: string) => void;
  /** Adds a line to a member's own log. */
  readonly logOfMember?: ((member: string, line: string) => void) | undefined;
}

/**
 * A port on loopback for each member that is not stopped. These are plain TCP listeners: TLS and gRPC are loaded when
 * the first client connects.
 */
export class Door {
  private readonly options: DoorOptions;
  private readonly listeners = new Map<Member, Disposable>();
  /** By the member's name. A stopped member keeps its port. */
  private readonly ports = new Map<string, number>();
  private readonly inTurn = createMutex();
  private room: Room | undefined;

  constructor(options: DoorOptions) {
    this.options = options;
  }

  /**
   * Opens and closes ports, as the members are now. Without members, it closes all. Returns the members' addresses.
   */
  serve(members: Members | undefined): Promise<readonly string[]> {
    return this.inTurn(async () => {
      const all = members?.list() ?? [];
      const running = all.filter((member) => member.state() !== 'Stopped');
      for (const [member, listener] of this.listeners) {
        if (running.includes(member)) continue;
        listener.dispose();
        this.listeners.delete(member);
      }
      if (this.ports.size === 0) this.remember(all);
      for (const member of running)
        if (members !== undefined && !this.listeners.has(member))
          this.listeners.set(member, await this.listen(member, members));
      return all.flatMap(({ name }) => this.endpointOf(name) ?? []);
    });
  }

  private remember(members: readonly Member[]): void {
    for (const [index, { name }] of members.entries()) {
      const port = /:(\d+)$/.exec(this.options.endpointsBefore?.[index] ?? '')?.[1];
      if (port !== undefined) this.ports.set(name, Number(port));
    }
  }

  private endpointOf(name: string): string | undefined {
    const port = this.ports.get(name);
    return port === undefined ? undefined : `https://${host}:${port}`;
  }

  private async listen(member: Member, members: Members): Promise<Disposable> {
    const sockets = new Set<Socket>();
    const load = lazyLoad(() => this.load(member, members));
    const endOfBurst = createBurstWait(this.options.world.clock);
    const server = createServer({ pauseOnConnect: true, noDelay: true }, async (socket) => {
      sockets.add(socket);
      socket.on('close', () => sockets.delete(socket)).on('error', () => socket.destroy());
      try {
        const [accept] = await Promise.all([load(), endOfBurst()]);
        if (!socket.destroyed) accept(socket);
      } catch (error) {
        this.options.log(`${member.name} can't answer a client: ${messageOf(error)}`);
        socket.destroy();
      }
    });
    const listenOn = async (port: number) => once(server.listen(port, host), 'listening');
    await listenOn(this.ports.get(member.name) ?? 0).catch(() => listenOn(0)); // another program has the old port now
    server.on('error', (error) => this.options.log(`${member.name}: ${error.message}`));
    this.ports.set(member.name, (server.address() as AddressInfo).port);
    return {
      dispose() {
        server.close();
        for (const socket of sockets) socket.destroy();
      },
    };
  }

  private async load(member: Member, members: Members): Promise<(socket: Socket) => void> {
    const { clock, random, processes } = this.options.world;
    const [wire, tls] = await Promise.all([import('../wire/server/index.ts'), this.options.tls()]);
    this.room ??= new wire.Room(clock, () => processes.ownMemory());
    const endpointOf = (name: string) => this.endpointOf(name);
    const logRequest = (line: string) => this.options.logOfMember?.(member.name, line);
    return wire.createServer({ member, members, endpointOf, logRequest, clock, random, room: this.room }, tls);
  }
}
