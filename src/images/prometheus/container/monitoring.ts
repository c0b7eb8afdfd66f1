import { decodeText } from '../../../base/index.ts';
import type * as Programs from '../index.ts';
import type { Program } from '../../../linux/kernel/index.ts';
import { defineCommand, lazyProgram } from '../../../linux/lib/index.ts';

/** Where an image of these programs has its version. */
export const versionFile = '/VERSION';

/** Prometheus or one of its exporters. Their code is a bundle of its own. */
export function monitoringProgram(choose: (all: typeof Programs) => Programs.MonitoringCommand): Program {
  return lazyProgram(async () => {
    const [programs, { hostOf }] = await Promise.all([import('../index.ts'), import('./host.ts')]);
    const { run, asksForHelp, ...help } = choose(programs);
    return defineCommand({
      ...help,
      syntax: 'operands',
      helpFlags: '-h',
      rewrite: (args) => (hasHelpFlag(args) || asksForHelp?.(args) ? ['--help'] : args),
      run(process) {
        const { files } = process.system;
        const version = files.find(versionFile) && decodeText(files.readFile(versionFile).subarray(0, 20)).trim();
        return process.block(run(hostOf(process, version ?? '3.5.0')));
      },
    });
  });
}

function hasHelpFlag(args: readonly string[]): boolean {
  const flags = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  return ['-h', '--help', '--help=true'].some((flag) => flags.includes(flag));
}
