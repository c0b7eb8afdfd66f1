import type { Translate } from '../../../../base/index.ts';

const quoted = (word: string): string => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/**
 * Helps with flags that `kubectl run` had before 1.18, when it could make controllers too. Old books and courses still
 * use them. Returns the command to type today, or undefined if the flag is not one of these.
 */
export function todaysCommand(flag: string, args: readonly string[], t: Translate): string | undefined {
  if (flag !== 'generator' && flag !== 'replicas') return undefined;
  const generator = valueOf('generator', args) ?? '';
  const hasReplicas = valueOf('replicas', args) !== undefined;
  const verb = hasReplicas || generator.startsWith('deployment') ? 'create deployment' : 'run';
  const words = args.filter((arg, index) => !/^--generator(=|$)/.test(arg) && args[index - 1] !== '--generator');
  return t('Today this is: kubectl {0} {1}', verb, words.map(quoted).join(' '));
}

function valueOf(flag: string, args: readonly string[]): string | undefined {
  const index = args.findIndex((arg) => arg === `--${flag}` || arg.startsWith(`--${flag}=`));
  return index < 0 ? undefined : (/=(.*)$/s.exec(args[index] as string)?.[1] ?? args[index + 1] ?? '');
}
