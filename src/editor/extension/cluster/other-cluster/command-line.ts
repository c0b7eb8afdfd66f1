import type { ClusterSession } from '../connection/session.ts';

/** A command as the user could type it. It names its namespace, and outside the lab also its context. */
export function commandLine(
  { other }: Pick<ClusterSession, 'other'>,
  namespace: string,
  program: 'kubectl' | 'helm',
  ...words: readonly string[]
): string {
  const context = other === undefined ? [] : [program === 'helm' ? '--kube-context' : '--context', other.name];
  const all = [program, ...words, '-n', namespace, ...context];
  return all.map((word) => (/^[\w./\\:@=-]+$/.test(word) ? word : `'${word}'`)).join(' ');
}
