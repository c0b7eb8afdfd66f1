import { UsageError } from '../../lib/command/index.ts';
import { type NoEffect, type Options, parseOptions } from '../../lib/parse-options.ts';
import type { Builtin, Shell } from '../shell.ts';

/** Makes a builtin that has options as `spec` of parseOptions says. A wrong command line ends it with status 2. */
export function withBuiltinOptions(
  spec: string,
  run: (shell: Shell, options: Options, name: string) => Promise<number>,
  noEffect: NoEffect = {},
): Builtin {
  return async (shell, [name = '', ...args]) => {
    try {
      return await run(shell, parseOptions(args, spec, {}, noEffect), name);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      return shell.complain(
        `${name}: ${error.message.replace(/^unrecognized option: (.)$/, '-$1: invalid option')}`,
        2,
      );
    }
  };
}
