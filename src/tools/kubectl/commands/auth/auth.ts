import { byName, command } from '../../command-line/command.ts';
import { canI } from './can-i.ts';
import { reconcile } from './reconcile.ts';
import { whoami } from './whoami.ts';

export const auth = command({
  name: 'auth',
  summary: 'Show who you are and what you may do',
  usage: '[flags]',
  commands: byName([canI, reconcile, whoami]),
});
