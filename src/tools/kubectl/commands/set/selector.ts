import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { command } from '../../command-line/command.ts';
import { text } from '../../../shared/index.ts';
import { readLabelSelector } from '../../command-line/label-selector.ts';
import { fail } from '../../errors.ts';
import { setFlags } from './change-objects.ts';

export const selector = command({
  name: 'selector',
  summary: 'Change which pods a service selects',
  usage: '(-f FILENAME | TYPE NAME) EXPRESSIONS [--resource-version=version]',
  completes: { types: ['services'] },
  examples: [['Select the pods of version 2', "kubectl set selector service web 'app=web,version=2'"]],
  flags: { ...setFlags, 'resource-version': text('Only change the object if it has this version') },
  async run(call, { 'resource-version': version, changeObjects }) {
    const { args } = call;
    const wanted = readLabelSelector(args.at(-1) ?? '');
    if (args.length === 0) fail('one selector is required');
    return changeObjects(call, args.slice(0, -1), {
      operation: 'selector updated',
      failure: '',
      always: true,
      change(object) {
        if (object.kind !== 'Service') fail('setting a selector is only supported for Services');
        if (wanted.matchExpressions !== undefined) {
          const shown = wanted.matchExpressions.map(
            ({ key, operator, values = [] }) => `{${key} ${operator} [${values.join(' ')}]}`,
          );
          fail(`match expression [${shown.join(' ')}] not supported on this object`);
        }
        const { spec, metadata } = object as KubernetesObject & { readonly spec: object };
        return {
          ...object,
          metadata: version === '' ? metadata : { ...metadata, resourceVersion: version },
          spec: { ...spec, selector: wanted.matchLabels },
        } as KubernetesObject;
      },
    });
  },
});
