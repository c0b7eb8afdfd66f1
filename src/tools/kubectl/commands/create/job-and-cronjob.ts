import { type CronJob, splitApiVersion } from '../../../../kubernetes/api/index.ts';
import { text } from '../../../shared/index.ts';
import { fail } from '../../errors.ts';
import { manualJobOf } from '../../resources/manual-job.ts';
import { selectTargets } from '../../resources/select.ts';
import { containerOf } from './deployment.ts';
import { generator } from './generator.ts';

export const job = generator({
  name: 'job',
  summary: 'Create a job: pods that run until they are done',
  usage: 'NAME --image=image [--from=cronjob/name] -- [COMMAND] [args...]',
  examples: [
    ['Run a command once', 'kubectl create job hello --image=busybox -- echo hello'],
    [
      'Write a manifest, to add completions or backoffLimit',
      'kubectl create job hello --image=busybox --dry-run=client -o yaml -- date > job.yaml',
    ],
    ['Run a cron job now', 'kubectl create job now --from=cronjob/nightly'],
  ],
  flags: {
    image: text('The image to run'),
    from: text('The cron job to run now, e.g. cronjob/nightly'),
  },
  failure: 'failed to create job:',
  async make({ image, from: source }, name, { args, kubectl }) {
    const command = args.slice(1);
    if ((image === '') === (source === '')) fail('either --image or --from must be specified');
    if (source !== '' && command.length > 0) fail('cannot specify --from and command');
    const type = { apiVersion: 'batch/v1', kind: 'Job' };
    if (source === '') return { ...type, metadata: { name }, spec: jobSpec(name, image, command, 'Never') };
    const [from] = await (await selectTargets(kubectl, { args: [source] })).load();
    if (from === undefined) fail('from must be an existing cronjob');
    const { kind, apiVersion } = from.object;
    if (kind !== 'CronJob') fail(`unknown object type *${splitApiVersion(apiVersion ?? '').version}.${kind}`);
    return manualJobOf(from.object as CronJob, name);
  },
});

const jobSpec = (name: string, image: string, command: readonly string[], restartPolicy: string) => ({
  template: { spec: { containers: [containerOf(name, image, command)], restartPolicy } },
});

export const cronjob = generator({
  name: 'cronjob',
  aliases: ['cj'],
  summary: 'Create a cron job: a job that runs at set times',
  usage: "NAME --image=image --schedule='0/5 * * * ?' -- [COMMAND] [args...] [flags]",
  examples: [
    ['Tell the time each minute', 'kubectl create cronjob clock --image=busybox --schedule="*/1 * * * *" -- date'],
    [
      'At 2:30 each night, with a new pod after a failure',
      'kubectl create cronjob nightly --image=busybox --schedule="30 2 * * *" --restart=Never -- date',
    ],
    [
      'See the manifest and create nothing',
      'kubectl create cronjob hourly --image=busybox --schedule="0 * * * *" --dry-run=client -o yaml -- date',
    ],
  ],
  required: ['image', 'schedule'],
  flags: {
    image: text('The image to run'),
    schedule: text('When: minute, hour, day of month, month, day of week'),
    restart: text('What happens to a pod that fails: OnFailure (default) or Never'),
  },
  failure: 'failed to create cronjob:',
  make: ({ schedule, image, restart }, name, { args }) => ({
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name },
    spec: {
      schedule,
      jobTemplate: {
        metadata: { name },
        spec: jobSpec(name, image, args.slice(1), restart || 'OnFailure'),
      },
    },
  }),
});
