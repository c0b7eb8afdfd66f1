import { parseExactNumber } from '../../../../formats/index.ts';
import { text } from '../../../shared/index.ts';
import { readLabelSelector } from '../../command-line/label-selector.ts';
import { fail } from '../../errors.ts';
import { generator } from './generator.ts';

export const poddisruptionbudget = generator({
  name: 'poddisruptionbudget',
  aliases: ['pdb'],
  summary: 'Create a pod disruption budget: how many pods must stay while nodes are drained',
  usage: 'NAME --selector=SELECTOR --min-available=N [--dry-run=server|client|none]',
  examples: [
    ['One pod of web stays', 'kubectl create pdb web --selector=app=web --min-available=1'],
    ['At most a quarter of the pods is away', 'kubectl create pdb web --selector=app=web --max-unavailable=25%'],
  ],
  flags: {
    'min-available': text('How many pods stay, as a number or a percentage'),
    'max-unavailable': text('How many pods may be missing, as a number or a percentage'),
    selector: text('The labels of the pods'),
  },
  failure: 'failed to create poddisruptionbudgets:',
  make({ 'min-available': least, 'max-unavailable': most, selector }, name) {
    if (selector === '') fail('a selector must be specified');
    if (least + most === '') fail('one of min-available or max-unavailable must be specified');
    if (least !== '' && most !== '') fail('min-available and max-unavailable cannot be both specified');
    if (!/^\d+%?$/.test(least + most))
      fail(`invalid format specified for ${least === '' ? 'max-unavailable' : 'min-available'}`);
    const amount = /%$/.test(least + most) ? least + most : parseExactNumber(least + most);
    return {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name },
      spec: {
        ...(least === '' ? {} : { minAvailable: amount }),
        selector: readLabelSelector(selector),
        ...(most === '' ? {} : { maxUnavailable: amount }),
      },
    };
  },
});
