import type { Translate } from '../../base/index.ts';
import type { WindowAction } from '../../formats/messages/index.ts';
import { type DockerMachine, findLabAccess, readJsonAnswer } from '../docker/index.ts';
import { connectToLab, LabUnreachable } from '../shared/index.ts';

/** Asks VS Code to do something. Resolves with false if the user declines, or if the terminal has no window. */
export type AskWindow = (action: WindowAction) => Promise<boolean>;

/** Ends a command with an exit code other than 1. An empty message prints nothing. */
export class ExitError extends Error {
  readonly exitCode: number;
  constructor(exitCode: number, message = '') {
    super(message);
    this.exitCode = exitCode;
  }
}

/** Passes on the failure of a program that has printed its own error. */
export function checkExitCode(exitCode: number): void {
  if (exitCode !== 0) throw new ExitError(exitCode);
}

/** What one command works with: the terminal, the window, and the lab's API server. */
export class Session {
  readonly machine: DockerMachine;
  readonly askWindow: AskWindow;
  readonly t: Translate;

  constructor(machine: DockerMachine, askWindow: AskWindow) {
    this.machine = machine;
    this.askWindow = askWindow;
    this.t = machine.errors.t;
  }

  /** Writes lines to standard output. */
  print(lines: readonly string[]): Promise<void> {
    return this.machine.output.write(lines.map((line) => `${line}\n`).join(''));
  }

  /** Writes an explanation to standard error. */
  note(message: string): Promise<void> {
    return this.machine.errors.write(`${message}\n`);
  }

  /** Resolves with undefined if the object does not exist. Rejects with LabUnreachable, or the server's message. */
  async request<T>(method: string, path: string, body?: object): Promise<T | undefined> {
    const { apiServer } = await findLabAccess(this.machine).catch(() => {
      throw new LabUnreachable(this.t('The kubeconfig names no lab. Run minikube start, or check KUBECONFIG.'));
    });
    const client = connectToLab(this.machine, apiServer);
    try {
      const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
      const headers = { accept: 'application/json', 'content-type': type };
      const answer = await client.send({ method, path, headers, ...(body && { body: JSON.stringify(body) }) });
      const content = await readJsonAnswer<T & { readonly message?: string }>(answer);
      if (answer.status === 404) return undefined;
      if (answer.status >= 400) throw new Error(content.message);
      return content;
    } finally {
      client.dispose();
    }
  }

  async list<T>(path: string): Promise<readonly T[]> {
    return (await this.request<{ readonly items: readonly T[] }>('GET', path))?.items ?? [];
  }

  /** Polls a condition. Resolves with false if it is not met in time. */
  async waitUntil(isMet: () => Promise<boolean>, timeoutMs: number): Promise<boolean> {
    const { clock } = this.machine;
    const deadlineMs = clock.nowMs() + timeoutMs;
    while (!(await isMet())) {
      if (clock.nowMs() >= deadlineMs) return false;
      await clock.sleep(200);
    }
    return true;
  }
}
