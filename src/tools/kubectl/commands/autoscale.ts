import {
  apiVersionOf,
  canonicalQuantity,
  isQuantity,
  type MetricSpec,
  type MetricTarget,
} from '../../../kubernetes/api/index.ts';
import { command } from '../command-line/command.ts';
import { integer, text } from '../../shared/index.ts';
import { fileFlags } from '../command-line/object-flags.ts';
import { fail } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import { type NewFields, sendFlags } from '../resources/send-typed.ts';
import type { Mapping } from '../server/mapping.ts';

const autoscaleFlags = {
  ...fileFlags,
  ...sendFlags('autoscale'),
  cpu: text('The target for the pods’ average CPU use: a share of their request (70%), or an amount (500m)'),
  memory: text('The target for the pods’ average memory use: a share of their request (60%), or an amount (200Mi)'),
  'cpu-percent': integer('The target for the pods’ CPU use, in percent of the CPU that they request', {
    default: -1,
    deprecated:
      "Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).",
  }),
  max: integer('The largest number of pods', { default: -1 }),
  min: integer('The smallest number of pods', { default: -1 }),
  name: text('The autoscaler’s name; by default the object’s name'),
};

export const autoscale = command({
  name: 'autoscale',
  summary: 'Change the number of pods automatically with the load',
  usage: '(-f FILENAME | TYPE NAME | TYPE/NAME) [--min=MINPODS] --max=MAXPODS [--cpu=CPU] [--memory=MEMORY]',
  completes: { types: ['deployments', 'replicasets', 'replicationcontrollers', 'statefulsets'] },
  examples: [['Two to ten pods, 80 % busy', 'kubectl autoscale deployment web --min=2 --max=10 --cpu=80%']],
  required: ['max'],
  flags: autoscaleFlags,
  async run(
    call,
    {
      min,
      max,
      'cpu-percent': percent,
      cpu,
      memory,
      name: givenName,
      readDryRun,
      selectByFlags,
      resultPrinter,
      sendByFlags,
    },
  ) {
    const { kubectl } = call;
    const dryRun = readDryRun(kubectl);
    if (max < 1) fail(`--max=MAXPODS is required and must be at least 1, max: ${max}`);
    if (max < min) fail(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`);
    if (percent > 0 && cpu !== '') fail('--cpu-percent and --cpu are mutually exclusive');
    const metrics = [...metricOf('cpu', percent < 0 ? cpu : `${percent}%`), ...metricOf('memory', memory)];
    const targets = await selectByFlags(call);
    const print = await resultPrinter(kubectl, { dryRun, keepsOrder: true });
    const send = (object: NewFields) => sendByFlags(call, object, dryRun);
    const count = await targets.visit(async ({ mapping, name }) => {
      await checkScalable(kubectl, mapping);
      const autoscaler = (version: string, target: object): NewFields => ({
        apiVersion: `autoscaling/${version}`,
        kind: 'HorizontalPodAutoscaler',
        metadata: { name: givenName || name },
        spec: {
          scaleTargetRef: { kind: mapping.kind, name, apiVersion: apiVersionOf(mapping) },
          ...(min > 0 ? { minReplicas: min } : {}),
          maxReplicas: max,
          ...(metrics.length === 0 ? {} : target),
        },
      });
      const created = await send(autoscaler('v2', { metrics })).catch((error: unknown) => {
        if (cpu !== '' || memory !== '') throw error;
        return send(autoscaler('v1', { targetCPUUtilizationPercentage: percent })); // servers before 1.23
      });
      await print(created, dryRun === 'client' ? 'created' : 'autoscaled');
    });
    if (count === 0) fail('no objects passed to autoscale');
  },
});

/** Reads --cpu or --memory. A plain number means thousandths of a CPU, or MiB. Kubernetes: parseResourceInput. */
function metricOf(name: 'cpu' | 'memory', value: string): readonly MetricSpec[] {
  if (value === '') return [];
  const metric = (target: MetricTarget) => [{ type: 'Resource', resource: { name, target } }];
  if (/^\d+%$/.test(value)) return metric({ type: 'Utilization', averageUtilization: Number.parseInt(value, 10) });
  const amount = /^[\d.]+$/.test(value) ? `${value}${name === 'cpu' ? 'm' : 'Mi'}` : value;
  if (!isQuantity(amount)) fail(`invalid resource ${name} value: ${value}`);
  return metric({ type: 'AverageValue', averageValue: canonicalQuantity(amount) });
}

/** Throws if objects of this kind can't be scaled. Kubernetes: client-go/scale, ScaleForResource. */
async function checkScalable({ mapper }: Kubectl, { group, version, resource, kind }: Mapping): Promise<void> {
  if (/^(deployments|replicasets|statefulsets)apps$|^replicationcontrollers$/.test(resource + group)) return;
  const found = (await mapper.all()).find((item) => item.resource === resource && item.group === group);
  if (found?.subresources.includes('scale') === true) return;
  fail(
    `cannot autoscale a ${kind}: could not find scale subresource for ${group}/${version}, Resource=${resource} in discovery information`,
  );
}
