import {
  parseRecentCommandUpdates,
  type RecentCommand,
  type RecentCommandUpdate,
  recentCommandsMax,
  recentCommandsPath,
  runningCommandRepeatMs,
} from '../../formats/messages/index.ts';
import type { Clock } from '../../platform/index.ts';

/** The exit code of a command whose terminal was closed: SIGHUP. */
const hangUpCode = 129;
const silenceMsMax = 3 * runningCommandRepeatMs;

interface Entry {
  readonly recent: RecentCommand;
  readonly receivedAtMs: number;
}

/** The last command lines of the lab's terminals. They are only in this object, and end with the lab's process. */
export class RecentCommands {
  readonly path: string = recentCommandsPath;
  private readonly clock: Pick<Clock, 'elapsedMs'>;
  private readonly entries = new Map<string, Entry>();

  constructor(clock: RecentCommands['clock']) {
    this.clock = clock;
  }

  /** Oldest first. */
  list(): readonly RecentCommand[] {
    return [...this.entries.values()]
      .map((entry) => this.currentState(entry))
      .sort((a, b) => a.endedAtMs - b.endedAtMs);
  }

  /** Takes what a terminal has posted. Throws ProtocolError. */
  receive(body: unknown): void {
    for (const update of parseRecentCommandUpdates(body).slice(-recentCommandsMax)) this.update(update);
  }

  update({ id, recent }: RecentCommandUpdate): void {
    if (recent === undefined) this.entries.delete(id);
    else this.entries.set(id, { recent, receivedAtMs: this.clock.elapsedMs() });
    if (this.entries.size <= recentCommandsMax) return;

    // A running command, such as a port-forward, outlasts those that have ended.
    const [oldest] = [...this.entries]
      .map(([name, entry]) => ({ name, ...this.currentState(entry) }))
      .sort((a, b) => Number(a.exitCode === undefined) - Number(b.exitCode === undefined) || a.endedAtMs - b.endedAtMs);
    if (oldest !== undefined) this.entries.delete(oldest.name);
  }

  private currentState({ recent, receivedAtMs }: Entry): RecentCommand {
    const isSilent = this.clock.elapsedMs() - receivedAtMs > silenceMsMax;
    return isSilent ? { ...recent, exitCode: recent.exitCode ?? hangUpCode } : recent;
  }
}
