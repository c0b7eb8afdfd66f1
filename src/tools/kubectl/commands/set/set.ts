import { byName, command } from '../../command-line/command.ts';
import { env } from './env.ts';
import { image } from './image.ts';
import { resources } from './resources.ts';
import { selector } from './selector.ts';
import { serviceaccount } from './serviceaccount.ts';
import { subject } from './subject.ts';

export const set = command({
  name: 'set',
  summary: 'Change a feature of objects: images, variables, resources',
  usage: 'SUBCOMMAND',
  commands: byName([env, image, resources, selector, serviceaccount, subject]),
});
