import { hasReason, type KubernetesObject } from '../../../kubernetes/api/index.ts';
import { command } from '../command-line/command.ts';
import { boolean, duration, integer, text } from '../../shared/index.ts';
import { fileFlags, selectorFlag } from '../command-line/object-flags.ts';
import { dryRunFlag, printFlags } from '../command-line/print-flags.ts';
import { recordFlag } from '../command-line/record-flag.ts';
import { fail, textInside } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import type { DryRun } from '../printers/name.ts';
import type { LoadedTarget } from '../resources/select.ts';
import { patchObject, patchTypes, replaceObject } from '../server/write-objects.ts';
import { pathOf } from '../server/mapping.ts';

const scaleFlags = {
  ...fileFlags,
  ...selectorFlag,
  ...printFlags,
  ...dryRunFlag,
  ...recordFlag,
  all: boolean('All objects of the types, in the namespace'),
  'current-replicas': integer('Only scale if there are this many pods now', { default: -1 }),
  replicas: integer('The number of pods that you want'),
  'resource-version': text('Only scale if the object has this version'),
  timeout: duration('How long to wait until all pods exist; 0 does not wait'),
};

type Scale = KubernetesObject & {
  readonly spec: { readonly replicas?: number };
  readonly status?: { readonly replicas?: number };
};

/** Conditions that an object must meet, or it is not scaled. */
interface Precondition {
  /** -1: any number */
  readonly replicas: number;
  readonly resourceVersion: string;
}

export const scale = command({
  name: 'scale',
  summary: 'Set the number of pods',
  usage: '[--resource-version=version] [--current-replicas=count] --replicas=COUNT (-f FILENAME | TYPE NAME)',
  completes: { types: ['deployments', 'replicasets', 'replicationcontrollers', 'statefulsets'] },
  examples: [
    ['Three pods', 'kubectl scale deployment web --replicas=3'],
    ['Several at once', 'kubectl scale rc/web rc/api --replicas=5'],
    ['Only if there are two now', 'kubectl scale deployment web --current-replicas=2 --replicas=3'],
  ],
  required: ['replicas'],
  flags: scaleFlags,
  async run(
    call,
    {
      replicas,
      'current-replicas': current,
      'resource-version': resourceVersion,
      timeout,
      record,
      readDryRun,
      resultPrinter,
      selectByFlags,
      recorded,
    },
  ) {
    const { kubectl } = call;
    const dryRun = readDryRun(kubectl);
    const print = await resultPrinter(kubectl, { dryRun });
    if (replicas < 0) fail('The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0');
    if (current < -1) fail('The --current-replicas must specify an integer of -1 or greater');
    const targets = await selectByFlags(call);
    const { found: loaded, error: problem } = await targets.collect();
    if (resourceVersion !== '' && loaded.length > 1) fail('cannot use --resource-version with multiple resources');
    if (loaded.length === 0)
      fail(`no objects passed to scale${problem === undefined ? '' : ` ${textInside(problem)}`}`);
    const precondition = { replicas: current, resourceVersion };
    for (const target of loaded) {
      if (dryRun !== 'client') await scaleObject(kubectl, target, replicas, precondition, dryRun);
      if (dryRun === 'none' && timeout > 0) await waitForScale(kubectl, target, replicas, timeout);
      if (record && dryRun === 'none') {
        const { annotations } = recorded(call, target.object).metadata;
        await patchObject(kubectl, target, patchTypes.merge, { metadata: { annotations } });
      }
      await print(target.object, 'scaled'); // prints the object as it was before, as upstream does
    }
    if (problem !== undefined) throw problem;
  },
});

/** Scales one object. Tries again if somebody else changes it meanwhile. Kubernetes: kubectl/pkg/scale. */
async function scaleObject(
  kubectl: Kubectl,
  target: LoadedTarget,
  replicas: number,
  precondition: Precondition,
  dryRun: DryRun,
): Promise<void> {
  const options = { dryRun, subresource: 'scale' };
  const once = async (): Promise<KubernetesObject> => {
    if (precondition.replicas === -1 && precondition.resourceVersion === '')
      return patchObject(kubectl, target, patchTypes.merge, { spec: { replicas } }, options);
    const current = await readScale(kubectl, target);
    const { resourceVersion = '' } = current.metadata;
    const has = current.spec.replicas ?? 0;
    if (precondition.replicas !== -1 && has !== precondition.replicas)
      fail(`Expected replicas to be ${precondition.replicas}, was ${has}`);
    if (precondition.resourceVersion !== '' && resourceVersion !== precondition.resourceVersion)
      fail(`Expected resource version to be ${precondition.resourceVersion}, was ${resourceVersion}`);
    return replaceObject(kubectl, target, { ...current, spec: { replicas } } as KubernetesObject, options);
  };
  for (let tries = 300; ; tries--) {
    try {
      return void (await once());
    } catch (error) {
      if (!hasReason(error, 'Conflict') || tries === 0) throw error;
      await kubectl.machine.clock.sleep(1000);
    }
  }
}

const readScale = (kubectl: Kubectl, { mapping, namespace, name }: LoadedTarget): Promise<Scale> =>
  kubectl.api.get<Scale>(pathOf(mapping, namespace, name, 'scale'));

async function waitForScale(kubectl: Kubectl, target: LoadedTarget, replicas: number, timeoutMs: number) {
  const { clock } = kubectl.machine;
  const endMs = clock.nowMs() + timeoutMs;
  for (;;) {
    const { spec, status } = await readScale(kubectl, target);
    if ((spec.replicas ?? 0) !== replicas || (status?.replicas ?? 0) === replicas) return;
    if (clock.nowMs() + 1000 > endMs) fail(`timed out waiting for ${JSON.stringify(target.name)} to be synced`);
    await clock.sleep(1000);
  }
}
