import {
  type ByteDuplex,
  createMutexByKey,
  type Disposable,
  Emitter,
  type Listen,
  type PortProblem,
} from '../base/index.ts';
import { SocketError, type SocketListener, type Sockets, type World } from './world.ts';

/** Nobody tells us when another program frees a port. So the lab looks again, after a time that depends on the cause. */
const retryMs: Readonly<Partial<Record<PortProblem['cause'], number>>> = {
  Lab: 2000,
  SameLab: 2000,
  Program: 2000,
  Reserved: 30_000,
  Privileged: 30_000,
  SharedIpv6: 30_000,
};

/** What is known about the other users of the computer's ports. */
export interface PortNeighbours {
  /** True if the ports below 1024 may need root. */
  readonly hasPrivilegedPorts: boolean;
  /** The name of the running lab that has this port. Never rejects. */
  findLab(port: number): Promise<string | undefined>;
}

/** A wish for a port of the computer. Until it is disposed, the port opens whenever it can. */
export interface PortClaim extends Disposable {
  readonly port: number;
  /** What the last attempt has found. A release changes nothing here. */
  readonly problem: PortProblem | undefined;
}

type OnConnection = (connection: ByteDuplex) => void;

interface Claim extends PortClaim {
  port: number;
  problem: PortProblem | undefined;
  listener?: SocketListener | undefined;
  retry?: Disposable;
  readonly onConnection: OnConnection;
  /** Unset until the caller has the claim. */
  onChange?: () => void;
}

const unknownNeighbours: PortNeighbours = { hasPrivilegedPorts: true, findLab: async () => undefined };

/**
 * The ports that one lab has on the computer's loopback: node ports, load balancers and Docker's published ports. A timer
 * runs only for a port that has a problem.
 */
export class ComputerPorts {
  private readonly changes = new Emitter<void>();
  /** Fires when `openPorts` has changed. */
  readonly onDidChange: Listen<void> = this.changes.event;
  private readonly world: Pick<World, 'clock' | 'sockets'>;
  private readonly neighbours: PortNeighbours;
  private readonly claims = new Set<Claim>();
  private readonly mutex = createMutexByKey();
  private isReleased = false;

  constructor(world: ComputerPorts['world'], neighbours: PortNeighbours = unknownNeighbours) {
    this.world = world;
    this.neighbours = neighbours;
  }

  get openPorts(): readonly number[] {
    return [...this.claims].flatMap(({ listener }) => listener?.port ?? []);
  }

  /**
   * Resolves after the first attempt. `onChange` is called when the claim's problem changes later. For port 0, the system
   * picks one.
   */
  async claim(port: number, onConnection: OnConnection, onChange = (): void => undefined): Promise<PortClaim> {
    const dispose = (): void => {
      this.claims.delete(claim);
      this.close(claim);
    };
    const claim: Claim = { port, problem: undefined, onConnection, dispose };
    this.claims.add(claim);
    await this.open(claim);
    claim.onChange = onChange;
    return claim;
  }

  /** Closes all ports and their connections, or opens them again. The claims stay. */
  async setReleased(isReleased: boolean): Promise<void> {
    this.isReleased = isReleased;
    if (isReleased) for (const claim of this.claims) this.close(claim);
    else await Promise.all([...this.claims].map((claim) => this.open(claim)));
  }

  /** Looks anew at a port that the lab has claimed. Undefined for any other port, which it leaves untouched. */
  async findProblem(port: number): Promise<PortProblem | undefined> {
    const claims = [...this.claims].filter((claim) => claim.port === port);
    const claim = claims.find(({ listener }) => listener !== undefined) ?? claims[0];
    if (claim === undefined) return undefined;
    if (this.isReleased) return { port, cause: 'Released' };
    await this.open(claim);
    return claim.problem;
  }

  /** What a claim of this port would find, apart from the lab's own claims. */
  predictProblem(port: number): Promise<PortProblem | undefined> {
    if (this.openPorts.includes(port)) return this.findProblem(port);
    return this.mutex(String(port), () => checkPort(this.world.sockets, this.neighbours, port));
  }

  /** Opens a claim's port. If it is open, looks whether another program shares it. */
  private open(claim: Claim): Promise<void> {
    const isWanted = (): boolean => this.claims.has(claim) && (!this.isReleased || claim.port === 0);
    return this.mutex(String(claim.port), async () => {
      if (!isWanted()) return;
      const { listener, problem } = await this.attempt(claim);
      if (listener !== undefined) claim.port = listener.port;
      if (!isWanted()) return listener?.dispose();

      if (listener !== undefined) {
        claim.listener = listener;
        this.changes.fire();
      }
      claim.retry?.dispose();
      const delayMs = problem && retryMs[problem.cause];
      if (delayMs !== undefined) claim.retry = this.world.clock.schedule(delayMs, () => void this.open(claim));
      if (JSON.stringify(problem) === JSON.stringify(claim.problem)) return;
      claim.problem = problem;
      claim.onChange?.();
    });
  }

  private async attempt({ port, problem, listener, onConnection }: Claim): Promise<Attempt> {
    const { sockets } = this.world;
    if (listener !== undefined) return { problem: await findSharing(sockets, port, problem?.cause === 'SharedIpv4') };
    if (this.openPorts.includes(port)) return { problem: { port, cause: 'SameLab' } };
    // A holder that has refused us once gets no further connections from our retries.
    const wasRefused = problem?.cause === 'Program' || problem?.cause === 'Lab';
    return listenOn(sockets, this.neighbours, { port, onConnection, looksForIpv4: !wasRefused });
  }

  private close(claim: Claim): void {
    claim.retry?.dispose();
    if (claim.listener === undefined) return;
    claim.listener.dispose();
    claim.listener = undefined;
    this.changes.fire();
  }
}

/** What a program would find if it listened on this port now. It holds the port for a moment. */
export async function checkPort(
  sockets: Sockets,
  neighbours: PortNeighbours,
  port: number,
): Promise<PortProblem | undefined> {
  const onConnection: OnConnection = ({ writer }) => writer.end();
  const { listener, problem } = await listenOn(sockets, neighbours, { port, onConnection, looksForIpv4: true });
  listener?.dispose();
  return problem;
}

interface Attempt {
  readonly listener?: SocketListener;
  readonly problem: PortProblem | undefined;
}

/**
 * Windows and macOS give us 127.0.0.1 even if another program listens at 0.0.0.0 or ::, and all systems do if it listens
 * at ::1. Only a connection shows such a program.
 */
async function listenOn(
  sockets: Sockets,
  neighbours: PortNeighbours,
  wish: { readonly port: number; readonly onConnection: OnConnection; readonly looksForIpv4: boolean },
): Promise<Attempt> {
  const { port, onConnection, looksForIpv4 } = wish;
  const hasIpv4Listener = port !== 0 && looksForIpv4 && (await sockets.isListening('127.0.0.1', port));
  try {
    const listener = await sockets.listen(port, onConnection);
    return { listener, problem: port === 0 ? undefined : await findSharing(sockets, port, hasIpv4Listener) };
  } catch (error) {
    if (error instanceof SocketError && error.code === 'EACCES') {
      if (neighbours.hasPrivilegedPorts && port < 1024) return { problem: { port, cause: 'Privileged' } };
      // Windows says the same if a program has the port for itself alone.
      return { problem: { port, cause: hasIpv4Listener || !looksForIpv4 ? 'Program' : 'Reserved' } };
    }
    const lab = await neighbours.findLab(port);
    return { problem: lab === undefined ? { port, cause: 'Program' } : { port, cause: 'Lab', lab } };
  }
}

/** Browsers try ::1 first, so a program there matters most. */
async function findSharing(sockets: Sockets, port: number, hasIpv4Listener: boolean): Promise<PortProblem | undefined> {
  if (await sockets.isListening('::1', port)) return { port, cause: 'SharedIpv6' };
  return hasIpv4Listener ? { port, cause: 'SharedIpv4' } : undefined;
}
