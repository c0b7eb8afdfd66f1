import { printResult } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

const proverbs = [
  'A smooth sea never made a skilled sailor.',
  'Starting is half of the work.',
  'Even monkeys fall from trees.',
  'Knock on a bridge before you cross it, even if it is made of stone.',
  'With too many boatmen, the boat goes up the mountain.',
  'Gather dust, and you get a mountain.',
  'A small leak will sink a great ship.',
  'It is darkest under the lamp.',
];

export const fortune = defineCommand({
  summary: 'Print a random saying',
  helpFlags: '-h',
  flags: {
    choice: flag.noEffect('-s, -a', 'there is one list, and all its sayings are short'),
    lacking: flag.notSimulated('-c, -e, -i, -l, -n LENGTH, -o, -u, -w'),
  },
  run(process) {
    return printResult(process, `${proverbs[Math.floor(process.system.host.random.next() * proverbs.length)]}`);
  },
});
