/** Options that skip a test or a suite with the reason, as in `it('runs', needsLinux, () => …)`. */
import { spawnSync } from 'node:child_process';

declare module 'vitest' {
  interface TaskMeta {
    /** Why the test is skipped. The last lines of a run list it. */
    skipReason?: string;
  }
}

/** Empty if the need is met. Spread it to add other options. */
export interface Need {
  readonly skip?: true;
  readonly meta?: { readonly skipReason: string };
}

/** `what` is a noun, such as `Vim 9`. */
export const needs = (isMet: boolean, what: string): Need =>
  isMet ? {} : { skip: true, meta: { skipReason: `needs ${what}` } };

/** Each of these programs must start. */
export function needsPrograms(...names: readonly string[]): Need {
  const missing = names.filter((name) => spawnSync(name, ['--help'], { stdio: 'ignore' }).error !== undefined);
  return needs(missing.length === 0, `${missing.join(', ')} on the PATH`);
}

export const needsLinux: Need = needs(process.platform === 'linux', 'Linux');

export const needsPosix: Need = needs(process.platform !== 'win32', 'a POSIX system');
