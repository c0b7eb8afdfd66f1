import type { Process } from '../kernel/process/process.ts';
import { runCommand } from '../lib/other-commands.ts';
import { printText } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { hasBusybox } from '../lib/error-messages.ts';

export const env = defineCommand({
  summary: 'Run a command with other environment variables, or print them',
  usage: '[NAME=VALUE]... [COMMAND [ARG]...]',
  flagsFirst: true,
  flags: {
    startsEmpty: flag.boolean('-i', 'Start with no variables. A lone - does the same'),
    removed: flag.texts('-u --unset NAME', 'Remove a variable'),
  },
  async run(process, { startsEmpty, removed }, operands) {
    const hasDash = operands[0] === '-';
    let args = operands.slice(hasDash ? 1 : 0);
    const environment = new Map(startsEmpty || hasDash ? [] : process.environment);
    for (const name of removed) environment.delete(name);
    while (args[0]?.includes('=') === true) {
      const [assignment = ''] = args;
      environment.set(assignment.slice(0, assignment.indexOf('=')), assignment.slice(assignment.indexOf('=') + 1));
      args = args.slice(1);
    }
    process.environment = environment;
    // The first line of a script with CRLF.
    if (args[0]?.endsWith('\r')) {
      const what = hasBusybox(process)
        ? `env: can't execute '${args[0]}'`
        : `${process.args[0]}: '${args[0].slice(0, -1)}\\r'`;
      return process.complain(`${what}: No such file or directory`, 127);
    }
    return args.length > 0 ? runCommand(process, args) : printAll(process);
  },
});

export const printenv = defineCommand({
  summary: 'Print all environment variables, or the values of some',
  usage: '[NAME]...',
  usageExitCode: { gnu: 2, busybox: 1 },
  async run(process, _, operands) {
    if (operands.length === 0) return printAll(process);
    let status = 0;
    for (const name of operands) {
      const value = process.variable(name);
      if (value === undefined) status = 1;
      else await printText(process, `${value}\n`);
    }
    return status;
  },
});

async function printAll(process: Process): Promise<number> {
  for (const [name, value] of process.environment) await printText(process, `${name}=${value}\n`);
  return 0;
}
