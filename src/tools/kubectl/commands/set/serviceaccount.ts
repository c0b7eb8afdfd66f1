import { command } from '../../command-line/command.ts';
import { localAndServer } from '../../command-line/object-flags.ts';
import { fail } from '../../errors.ts';
import { changePodSpec } from '../../resources/pod-spec.ts';
import { setFlags } from './change-objects.ts';

export const serviceaccount = command({
  name: 'serviceaccount',
  aliases: ['sa'],
  summary: 'Change the service account of pods',
  usage: '(-f FILENAME | TYPE NAME) SERVICE_ACCOUNT',
  completes: 'resource',
  examples: [['The pods of web use the account app', 'kubectl set serviceaccount deployment web app']],
  flags: setFlags,
  async run(call, { local, 'dry-run': dryRun, changeObjects }) {
    const { args } = call;
    if (local && dryRun === 'server') fail(localAndServer);
    if (args.length === 0) fail('serviceaccount is required');
    const serviceAccountName = args.at(-1) as string;
    return changeObjects(call, args.slice(0, -1), {
      operation: 'serviceaccount updated',
      failure: 'failed to patch ServiceAccountName',
      always: true,
      change: (object) => changePodSpec(object, (spec) => ({ ...spec, serviceAccountName })),
    });
  },
});
