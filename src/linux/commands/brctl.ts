import { serverText } from '../../base/index.ts';
import { printResult } from '../lib/output.ts';
import { defineCommand } from '../lib/command/index.ts';

export const brctl = defineCommand({
  summary: 'List the bridges with their ports',
  usage: 'show [BRIDGE]',
  helpFlags: '-h',
  syntax: 'operands',
  run(process, _, operands) {
    const [command, only] = operands;
    if (command !== 'show') return process.complain(serverText('Usage in this lab: brctl show [BRIDGE]'));
    const { links } = process.system.network.interfaces();
    const bridges = links.filter(({ kind, name }) => kind === 'bridge' && (only ?? name) === name);
    if (only !== undefined && bridges.length === 0) return process.complain(`bridge ${only} does not exist!`);
    const lines = bridges.map(({ name, mac }) => {
      const ports = links.filter(({ master }) => master === name).map((port) => port.name);
      return `${name}\t\t8000.${mac.replaceAll(':', '')}\tno\t\t${ports.join(`\n${'\t'.repeat(7)}`)}`;
    });
    return printResult(process, ['bridge name\tbridge id\t\tSTP enabled\tinterfaces', ...lines]);
  },
});
