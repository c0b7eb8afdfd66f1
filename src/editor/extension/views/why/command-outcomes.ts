import type { ShellHttpRequest } from '../../../../formats/messages/index.ts';

/** The request that was not sent for the longest time is forgotten first. */
const requestsMax = 100;

/** Remembers how each curl or wget has failed last, so that a repeated failure is offered only once. */
export class CommandOutcomes {
  private readonly failures = new Map<string, string>();

  /** Notes an outcome. Without a symptom, the command has not failed in the lab. */
  isNewFailure({ sender, namespace, host, url, exitCode }: ShellHttpRequest, symptom: string | undefined): boolean {
    const key = JSON.stringify([sender, namespace, host, url.replace(/[?#].*/s, '')]);
    const before = this.failures.get(key);
    this.failures.delete(key);
    if (symptom === undefined) return false;
    const failure = `${exitCode} ${symptom}`;
    this.failures.set(key, failure);
    if (this.failures.size > requestsMax) this.failures.delete(this.failures.keys().next().value ?? '');
    return failure !== before;
  }
}
