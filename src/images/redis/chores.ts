import type { Disposable } from '../../base/index.ts';
import type { Work } from '../../linux/lib/index.ts';
import { messagesOfEvent } from './notifications.ts';
import type { RedisState } from './redis-state.ts';
import { RedisError } from './resp.ts';

const clientCheckMs = 1000;
const expiryCheckMs = 100;

/** What a server does without a command. It has a timer only while a setting needs one. Redis: server.c, serverCron. */
export class Chores {
  /** No key expires earlier. */
  firstExpiryMs = Infinity;
  private readonly server: RedisState;
  private ranAtMs = 0;
  private planned: { readonly atMs: number; readonly timer: Disposable } | undefined;

  constructor(server: RedisState) {
    this.server = server;
    server.process.onExit(() => this.planned?.timer.dispose());
  }

  /** Call it when the settings, the clients or the keys may have changed. */
  plan(): void {
    const { server } = this;
    const { settings } = server;
    const checksClients = settings.get('timeout') !== '0' || settings.get('min-replicas-to-write') !== '0';
    const atMs = Math.min(
      checksClients && server.sessions.size > 0 ? this.ranAtMs + clientCheckMs : Infinity,
      this.announcesExpiry ? Math.max(this.firstExpiryMs, this.ranAtMs + expiryCheckMs) : Infinity,
    );
    if (atMs >= (this.planned?.atMs ?? Infinity) || server.process.exitCode !== undefined) return;
    this.planned?.timer.dispose();
    const { clock } = server.process.system;
    const delayMs = Math.min(Math.max(0, atMs - clock.nowMs()), 2 ** 30);
    this.planned = { atMs, timer: clock.schedule(delayMs, () => void server.alone(this.run())) };
  }

  private get announcesExpiry(): boolean {
    return this.server.master === undefined && messagesOfEvent(this.server.settings, 0, 'expired', '').length > 0;
  }

  private *run(): Work<void> {
    this.planned?.timer.dispose();
    this.planned = undefined;
    this.ranAtMs = this.server.process.system.nowMs();
    yield* this.checkClients();
    try {
      if (this.announcesExpiry && this.firstExpiryMs <= this.ranAtMs) yield* this.server.removeExpired();
    } catch (error) {
      if (!(error instanceof RedisError)) throw error; // the next write tells its client of a full disk
    }
    this.plan();
  }

  /** Closes idle connections, and asks each replica for a sign of life. */
  private *checkClients(): Work<void> {
    const { settings, sessions } = this.server;
    const idleMsMax = settings.number('timeout') * 1000 || Infinity;
    for (const session of sessions) {
      if (session.kind === 'normal' && this.ranAtMs - session.idleSinceMs > idleMsMax) session.connection?.close();
      if (!session.isReplica || session.askedAtMs !== undefined || settings.get('min-replicas-to-write') === '0')
        continue;
      session.askedAtMs = this.ranAtMs;
      yield* session.send(['replconf', 'getack', '*']);
    }
  }
}
