// Kubernetes: pkg/kubelet/apis/config/validation, and cmd/kubelet/app/server.go.
import { aggregateText } from '../../../../base/index.ts';
import { parseDuration } from '../../../../formats/index.ts';
import { isJsonObject, type JsonObject, parseQuantity } from '../../../../kubernetes/api/index.ts';
import { words } from '../../../../linux/lib/index.ts';
import { itemsOf } from '../components/index.ts';
import { featureGateProblem } from './feature-gates.ts';
import { StartError, wrapping } from './start-error.ts';

/** Finds the value in force: the flag's, or else the field's. A nested field has dots in its name. */
export type SettingReader = (field: string, flag?: string) => Setting;

interface Setting {
  /** Undefined if it is not set. A flag's value is a string. */
  readonly value: unknown;
  /** Where it is set. */
  readonly file: string | undefined;
}

type Problem = readonly [message: string, file: string | undefined];

const ranges: readonly (readonly [field: string, flag: string, min: number, max?: number])[] = [
  ['eventBurst', 'event-burst', 0],
  ['eventRecordQPS', 'event-qps', 0],
  ['healthzPort', 'healthz-port', 1, 65_535],
  ['imageGCHighThresholdPercent', 'image-gc-high-threshold', 0, 100],
  ['imageGCLowThresholdPercent', 'image-gc-low-threshold', 0, 100],
  ['kubeAPIBurst', 'kube-api-burst', 0],
  ['kubeAPIQPS', 'kube-api-qps', 0],
  ['nodeStatusMaxImages', 'node-status-max-images', -1],
  ['maxOpenFiles', 'max-open-files', 0],
  ['maxPods', 'max-pods', 0],
  ['oomScoreAdj', 'oom-score-adj', -1000, 1000],
  ['podsPerCore', 'pods-per-core', 0],
  ['port', 'port', 1, 65_535],
  ['readOnlyPort', 'read-only-port', 0, 65_535],
  ['registryBurst', 'registry-burst', 0],
  ['registryPullQPS', 'registry-qps', 0],
];

/** The allowed values are the quoted words of the message. %q stands for the wrong value. */
const choices: readonly (readonly [field: string, flag: string, message: string])[] = [
  [
    'topologyManagerPolicy',
    'topology-manager-policy',
    'topologyManagerPolicy (--topology-manager-policy) %q must be one of: ["none" "best-effort" "restricted" "single-numa-node"]',
  ],
  [
    'topologyManagerScope',
    'topology-manager-scope',
    'topologyManagerScope (--topology-manager-scope) %q must be one of: "container", or "pod"',
  ],
  ['memorySwap.swapBehavior', '', 'memorySwap.swapBehavior %q must be one of: "", "LimitedSwap" or "NoSwap"'],
  [
    'enforceNodeAllocatable',
    'enforce-node-allocatable',
    'option %q specified for enforceNodeAllocatable (--enforce-node-allocatable). Valid options are "pods", "system-reserved", "system-reserved-compressible", "kube-reserved", "kube-reserved-compressible" or "none"',
  ],
  [
    'hairpinMode',
    'hairpin-mode',
    'option %q specified for hairpinMode (--hairpin-mode). Valid options are "none", "hairpin-veth" or "promiscuous-bridge"',
  ],
];

/** These are checked by the part that uses them. %s stands for the wrong value. */
const laterChoices: readonly (readonly [field: string, flag: string, allowed: string, message: string])[] = [
  [
    'logging.format',
    'logging-format',
    'text json',
    'initialize logging: logging.format: Invalid value: "%s": Unsupported log format',
  ],
  [
    'authorization.mode',
    'authorization-mode',
    'Webhook AlwaysAllow',
    'failed to run Kubelet: unknown authorization mode %s',
  ],
  ['cpuManagerPolicy', 'cpu-manager-policy', 'none static', 'failed to run Kubelet: unknown policy: "%s"'],
  ['memoryManagerPolicy', 'memory-manager-policy', 'None Static', 'failed to run Kubelet: unknown policy: "%s"'],
];

const evictionSignal =
  /^(?:(?:memory|allocatableMemory|pid)\.available|(?:node|image|container)fs\.(?:available|inodesFree))$/;
const running = 'failed to run Kubelet: ';

/** Throws StartError for values with which the real kubelet exits, whether or not they act on a simulated node. */
export function validateSettings(read: SettingReader): void {
  const gates = read('featureGates', 'feature-gates');
  for (const [name, value] of entriesOf(gates)) {
    const problem = featureGateProblem(name, value);
    if (problem !== undefined) throw new StartError(`failed to set feature gates: ${problem}`, gates.file);
  }

  const problems = [...valueProblems(read), ...relationProblems(read)];
  if (problems.length > 0) {
    const list = aggregateText(problems.map(([message]) => `invalid configuration: ${message}`));
    throw new StartError(
      `failed to validate kubelet configuration, error: ${list}, path: &TypeMeta{Kind:,APIVersion:,}`,
      problems[0]?.[1],
    );
  }

  for (const [field, flag, allowed, message] of laterChoices) {
    const { value, file } = read(field, flag);
    if (value && !words(allowed).includes(`${value}`))
      throw new StartError(
        message.replace('%s', () => `${value}`),
        file,
      );
  }
  checkReserved(read);
  checkEviction(read);
  const { value: size, file } = read('containerLogMaxSize', 'container-log-max-size');
  if (size)
    wrapping(`${running}failed to parse container log max size "${size}": `, file, () => parseQuantity(`${size}`));
}

/** `fileWith` finds where a flag is set. */
export function createSettingReader(
  flags: ReadonlyMap<string, string>,
  config: JsonObject,
  configFile: string,
  fileWith: (word: string) => string | undefined,
): SettingReader {
  return (field, flag = '') => {
    if (flags.has(flag)) return { value: flags.get(flag), file: fileWith(`--${flag}`) };
    const value =
      field.split('.').reduce<unknown>((object, name) => (isJsonObject(object) ? object[name] : undefined), config) ??
      undefined;
    return { value, file: value === undefined ? undefined : configFile };
  };
}

function* valueProblems(read: SettingReader): Iterable<Problem> {
  for (const [field, flag, min, max] of ranges) {
    const { value = 0, file } = read(field, flag);
    const number = Number(value);
    // A port of 0 means the default, or no port.
    if (number === 0 || (number >= min && number <= (max ?? number))) continue;
    const atLeast = min === 0 ? 'not be a negative number' : `be ${min} or greater`;
    yield [
      `${field} (--${flag}) ${number} must ${max === undefined ? atLeast : `be between ${min} and ${max}, inclusive`}`,
      file,
    ];
  }
  for (const [field, flag, message] of choices) {
    const { value = '', file } = read(field, flag);
    for (const item of itemsOf(`${value}`)
      .filter((each) => each !== '')
      .map((each) => JSON.stringify(each)))
      if (!message.includes(item)) yield [message.replace('%q', () => item), file];
  }
  for (const [field, flag, min, rule] of [
    ['nodeLeaseDurationSeconds', '', 0, 'greater than 0'],
    ['containerLogMaxWorkers', '', 1, 'greater than or equal to 1'],
    ['containerLogMaxFiles', 'container-log-max-files', 2, 'greater than 1'],
  ] as const) {
    const { value, file } = read(field, flag);
    if (Number(value) < min) yield [`${field} must be ${rule}`, file];
  }
  const { value: factor, file } = read('memoryThrottlingFactor');
  if (Number(factor) <= 0 || Number(factor) > 1)
    yield [`memoryThrottlingFactor ${factor} must be greater than 0 and less than or equal to 1.0`, file];
}

function* relationProblems(read: SettingReader): Iterable<Problem> {
  const { value: low = 80, file: lowFile } = read('imageGCLowThresholdPercent', 'image-gc-low-threshold');
  const { value: high = 85, file: highFile } = read('imageGCHighThresholdPercent', 'image-gc-high-threshold');
  if (Number(low) >= Number(high))
    yield [
      `imageGCLowThresholdPercent (--image-gc-low-threshold) ${low} must be less than imageGCHighThresholdPercent (--image-gc-high-threshold) ${high}`,
      highFile ?? lowFile,
    ];

  const pulls = read('maxParallelImagePulls');
  if (Number(pulls.value) > 1 && `${read('serializeImagePulls', 'serialize-image-pulls').value}` === 'true')
    yield [
      'maxParallelImagePulls cannot be larger than 1 unless SerializeImagePulls (--serialize-image-pulls) is set to false',
      pulls.file,
    ];

  const { value: period = '0s' } = read('shutdownGracePeriod');
  const { value: critical = '0s', file } = read('shutdownGracePeriodCriticalPods');
  if (parseDuration(`${critical}`) > parseDuration(`${period}`))
    yield [`shutdownGracePeriodCriticalPods {${critical}} must be <= shutdownGracePeriod {${period}}`, file];

  const enforced = read('enforceNodeAllocatable', 'enforce-node-allocatable');
  for (const owner of ['kube', 'system']) {
    const [field, option] = [`${owner}ReservedCgroup`, `${owner}-reserved`];
    if (`${enforced.value}`.includes(option) && !read(field, `${option}-cgroup`).value)
      yield [
        `${field} (--${option}-cgroup) must be specified when "${option}" or "${option}-compressible" included in enforceNodeAllocatable (--enforce-node-allocatable)`,
        enforced.file,
      ];
  }
}

function checkReserved(read: SettingReader): void {
  for (const owner of ['kube', 'system']) {
    const reserved = read(`${owner}Reserved`, `${owner}-reserved`);
    for (const [name, amount] of entriesOf(reserved)) {
      if (!['cpu', 'memory', 'ephemeral-storage', 'pid'].includes(name))
        throw new StartError(`${running}cannot reserve "${name}" resource`, reserved.file);
      wrapping(`${running}failed to parse quantity "${amount}" for "${name}" resource: `, reserved.file, () =>
        parseQuantity(amount),
      );
    }
  }
}

function checkEviction(read: SettingReader): void {
  const soft = read('evictionSoft', 'eviction-soft');
  const gracePeriods = new Map(entriesOf(read('evictionSoftGracePeriod', 'eviction-soft-grace-period')));
  for (const thresholds of [read('evictionHard', 'eviction-hard'), soft])
    wrapping(running, thresholds.file, () => {
      for (const [signal, amount] of entriesOf(thresholds)) {
        if (!evictionSignal.test(signal)) throw new Error(`unsupported eviction signal ${signal}`);
        if (amount === '0%' || amount === '100%') continue; // these turn the threshold off
        parseQuantity(amount.replace(/%$/, ''));
        if (thresholds === soft && !gracePeriods.has(signal))
          throw new Error(`grace period must be specified for the soft eviction threshold ${signal}`);
      }
    });
}

/** Of a map in the file, or of a flag such as a=1,b=2 or a<1. */
function entriesOf({ value = '' }: Setting): readonly (readonly [string, string])[] {
  if (isJsonObject(value)) return Object.entries(value).map(([name, item]) => [name, `${item ?? ''}`]);
  const pairs = itemsOf(`${value}`)
    .filter((item) => item !== '')
    .map((item) => item.split(/[=<]/));
  return pairs.map(([name = '', item = '']) => [name.trim(), item.trim()]);
}
