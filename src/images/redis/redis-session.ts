import type { Connection, Work } from '../../linux/lib/index.ts';
import type { RedisState } from './redis-state.ts';
import { type Reply, writeReply } from './resp.ts';

/** One client. Without a connection it repeats the commands of a file or of the master, which are never refused. */
export class RedisSession {
  readonly connection: Connection | undefined;
  readonly channels = new Set<string>();
  readonly patterns = new Set<string>();
  readonly watched = new Set<string>();
  /** What a replica has told of itself with REPLCONF. */
  readonly announced: { ip?: string; port?: number } = {};
  id = 0;
  ip = '';
  name: string | null = null;
  protocol = 2;
  database = 0;
  isLoggedIn = true;
  isReplica = false;
  sawChange = false;
  transaction: { commands: string[][]; bytes: number; hasErrors: boolean } | undefined;
  /** Set by a command that found nothing, and wants to be tried again for so long. */
  waitsMs: number | undefined;
  /** Infinity while the client waits for an answer. */
  idleSinceMs = Infinity;
  /** When a replica was asked for a sign of life, if it has not answered yet. */
  askedAtMs: number | undefined;
  private readonly server: RedisState;
  private overSoftLimitAtMs: number | undefined;

  constructor(server: RedisState, connection?: Connection) {
    this.server = server;
    this.connection = connection;
  }

  /** The class of this client in `client-output-buffer-limit`. */
  get kind(): 'normal' | 'slave' | 'pubsub' {
    if (this.isReplica) return 'slave';
    return this.channels.size + this.patterns.size > 0 ? 'pubsub' : 'normal';
  }

  get onlyListens(): boolean {
    return this.protocol === 2 && this.channels.size + this.patterns.size > 0;
  }

  *send(reply: Reply): Work<void> {
    const { connection } = this;
    // Redis holds a whole answer before it sends any of it.
    let heldBytes = connection?.unreadBytes ?? 0;
    const limit = this.readBufferLimit();
    yield* writeReply(reply, this.protocol, (part) => {
      heldBytes += part.length;
      if (this.isOverLimit(heldBytes, limit)) connection?.close();
      connection?.write(part);
      return connection?.isClosed === false;
    });
    yield;
  }

  /** The hard limit in bytes, the soft one, and the seconds for which a client may be over that. */
  private readBufferLimit(): readonly number[] {
    const limits = this.server.settings.get('client-output-buffer-limit').split(' ');
    return limits.slice(limits.indexOf(this.kind) + 1).map(Number);
  }

  private isOverLimit(unreadBytes: number, [hardBytes, softBytes, seconds = 0]: readonly number[]): boolean {
    if (unreadBytes >= (hardBytes || Infinity)) return true;
    if (unreadBytes < (softBytes || Infinity)) {
      this.overSoftLimitAtMs = undefined;
      return false;
    }
    const nowMs = this.server.process.system.nowMs();
    this.overSoftLimitAtMs ??= nowMs;
    return nowMs - this.overSoftLimitAtMs > seconds * 1000;
  }
}
