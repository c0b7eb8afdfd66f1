// All that a trial advises. test/why/trial/remedy-cases.ts follows each row, and must see the scenario pass.
import { type Message, message } from '../../base/index.ts';
import {
  defaultGraceSeconds,
  type IntOrString,
  type ObjectRef,
  type PodDisruptionBudget,
  type Service,
} from '../../kubernetes/api/index.ts';
import { endOfList, type FieldChange, type FieldPath } from '../reason.ts';
import { refOf } from '../viewed-objects.ts';
import { useRecreate } from './shared-data.ts';
import { strategyOf, type Workload, type WorkloadContainer } from './workload.ts';

/** What to do about a cause. Only `remedy` makes one, so that each has a row. */
export interface Remedy extends Advice {
  readonly id: RemedyId;
  readonly [fromTable]: true;
}

interface Advice {
  readonly advice: Message;
  /** Only where the edit is clear. */
  readonly edit?: RemedyEdit | undefined;
}

/** Changes that help only together. */
export interface RemedyEdit {
  readonly title: Message;
  readonly changes: readonly (FieldChange & { readonly object: ObjectRef })[];
  readonly added?: AddedObject | undefined;
}

/** A new object beside a workload. */
export interface AddedObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly beside: ObjectRef;
  /** Its name is the workload's, with this after it. */
  readonly nameSuffix: string;
  readonly spec: object;
  /** Its spec gets the workload's selector too. */
  readonly hasSelector: boolean;
}

/** A port, and a path on it that has answered well. */
export interface ProbeTarget {
  readonly port: IntOrString;
  readonly path?: string | undefined;
}

/** Of an offered probe. The default of 1 s is too short for a page, and a measured time would differ between trials. */
export const probeTimeoutSeconds: number = 5;

/** How a container starts its program, and the signal that stops it. */
interface StartDetails {
  readonly signal: string;
  /** The instruction of the Dockerfile that has brought the shell. */
  readonly shellForm: string | undefined;
  readonly hasScriptFile: boolean;
}

declare const fromTable: unique symbol;

/** The time that a program keeps after its preStop hook, at the least. */
const shutdownSecondsMin = 5;
const probePeriodSeconds = 2;
const claimSpec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
/** Some images have another stop signal than SIGTERM. */
const trapAdvice = message(
  'Begin the script with “{0}”. A trap waits for the running command, so write a long pause as “{1}”.',
  "trap 'exit 0' TERM INT QUIT",
  'sleep 60 & wait $!',
);
/** test/long/trial.test.ts follows each line to a pass. It stands alone, so that a terminal does not wrap it. */
const handlerExamples: readonly { readonly runtime: RegExp; readonly advice: Message }[] = [
  {
    runtime: /^node(js)?$/,
    advice: message(
      'In Node.js, add this line, where {0} is what {1} returns:\n{2}',
      'server',
      'listen()',
      "process.on('SIGTERM', () => server.close());",
    ),
  },
  {
    runtime: /^python[\d.]*$/,
    advice: message(
      'In Python, the simplest handler exits at once. Add this line before the server starts:\n{0}',
      'import signal, sys; signal.signal(signal.SIGTERM, lambda *_: sys.exit())',
    ),
  },
];

const remedies = {
  'add-readiness-probe'(workload: Workload, { path }: WorkloadContainer, target: ProbeTarget): Advice {
    const value = { ...handlerOf(target), periodSeconds: probePeriodSeconds, ...timeoutOf(target) };
    return {
      advice:
        target.path === undefined
          ? message('Add a {0} that waits for port {1}.', 'readinessProbe', target.port)
          : withBetterPath(
              message('Add a {0} that asks for {1} on port {2}.', 'readinessProbe', target.path, target.port),
            ),
      edit: editOf(message('Add a {0}', 'readinessProbe'), workload.ref, [
        { path: [...path, 'readinessProbe'], value },
      ]),
    };
  },

  'sharpen-readiness-probe'(workload: Workload, container: WorkloadContainer, target: ProbeTarget): Advice {
    const { timeoutSeconds = 1, httpGet } = container.spec.readinessProbe ?? {};
    const timeout = timeoutSeconds < probeTimeoutSeconds ? timeoutOf(target) : undefined;
    const changes = replaceHandler(container, 'readinessProbe', { ...handlerOf(target), ...timeout });
    const ask = message('Let it ask for {0} on port {1} instead.', target.path ?? '', target.port);
    return {
      advice:
        target.path === undefined
          ? message('Let it wait for port {0} instead.', target.port)
          : httpGet
            ? ask
            : withBetterPath(ask),
      edit: editOf(message('Change the {0}', 'readinessProbe'), workload.ref, changes),
    };
  },

  'probe-a-working-path': (): Advice => ({
    advice: message('Use a {0} with {1}, on a path that fails until the app can answer.', 'readinessProbe', 'httpGet'),
  }),

  'publish-only-ready'(service: Service): Advice {
    const field = 'publishNotReadyAddresses';
    const changes = [{ path: ['spec', field], value: undefined }];
    return {
      advice: message('Remove that field.'),
      edit: editOf(message('Remove {0}', field), refOf(service, 'Service'), changes),
    };
  },

  'add-pre-stop': (workload: Workload, { path }: WorkloadContainer, seconds: number): Advice =>
    withTimeToStop(workload, seconds, message('Add a preStop hook that sleeps for {0} s.', seconds), [
      { path: [...path, 'lifecycle', 'preStop'], value: { sleep: { seconds } } },
    ]),

  'lengthen-pre-stop': (workload: Workload, change: FieldChange, seconds: number): Advice =>
    withTimeToStop(workload, seconds, message('Let the hook sleep for {0} s.', seconds), [change]),

  'replace-pre-stop': (workload: Workload, { path }: WorkloadContainer, seconds: number): Advice =>
    withTimeToStop(
      workload,
      seconds,
      message('Use {0} instead, which needs no program in the image.', `sleep: { seconds: ${seconds} }`),
      [
        { path: [...path, 'lifecycle', 'preStop', 'sleep'], value: { seconds } },
        { path: [...path, 'lifecycle', 'preStop', 'exec'], value: undefined },
      ],
    ),

  'sleep-first-in-hook': (seconds: number): Advice => ({
    advice: message('Let the hook sleep for {0} s before it does anything else.', seconds),
  }),

  'raise-grace-period'(workload: Workload, hookSeconds: number): Advice {
    const change = graceChange(workload, hookSeconds);
    const setting = `terminationGracePeriodSeconds: ${change.value}`;
    return { advice: message('Set {0}.', setting), edit: editOf(message('Set {0}', setting), workload.ref, [change]) };
  },

  'shorten-hook': (): Advice => ({
    advice: message('Let the hook end sooner, or raise {0} above its time.', 'terminationGracePeriodSeconds'),
  }),

  /** program: the name of a program that has no handler yet. */
  'handle-signal'(signal: string, program = ''): Advice {
    const advice = message('Handle {0} in the program: stop listening, finish the open requests, and exit.', signal);
    const example = signal === 'SIGTERM' ? handlerExamples.find(({ runtime }) => runtime.test(program)) : undefined;
    return { advice: example ? message('{0} {1}', advice, example.advice) : advice };
  },

  'start-directly'({ signal, shellForm, hasScriptFile }: StartDetails): Advice {
    if (shellForm !== undefined)
      return {
        advice: message(
          'Write it as a list, such as {0}, or write {1} before the program. It must handle {2} itself then.',
          `${shellForm} ["node", "server.js"]`,
          'exec',
          signal,
        ),
      };
    const advice = message(
      'Start the program directly, or write {0} before it in the script. It must handle {1} itself then.',
      'exec',
      signal,
    );
    return {
      advice: hasScriptFile ? message('{0} A script that loops needs a trap too. {1}', advice, trapAdvice) : advice,
    };
  },

  'trap-signal': (): Advice => ({ advice: trapAdvice }),

  'end-handler': (): Advice => ({
    advice: message(
      'Let the handler exit once the open requests are done. If they need more time, raise {0}.',
      'terminationGracePeriodSeconds',
    ),
  }),

  'roll-gradually'(workload: Workload): Advice {
    const { path } = strategyOf(workload);
    const needsRoom = (workload.spec.replicas ?? 1) > 1 && keepsApart(workload);
    const room = needsRoom ? [{ path: [...path, 'rollingUpdate', 'maxUnavailable'], value: 1 }] : [];
    const changes = [{ path: [...path, 'type'], value: 'RollingUpdate' }, ...room];
    return {
      advice: message('Use {0}, unless two versions must never run together.', 'RollingUpdate'),
      edit: editOf(message('Change to {0}', 'RollingUpdate'), workload.ref, changes),
    };
  },

  /** pods: how many the workload has. */
  'limit-unavailable'(workload: Workload, pods: number): Advice {
    const { path, rollingUpdate } = strategyOf(workload);
    const lacksSurge = pods === 1 && Number.parseInt(String(rollingUpdate?.maxSurge ?? 0), 10) === 0;
    const limits = { maxUnavailable: Math.min(1, pods - 1), ...(lacksSurge && { maxSurge: 1 }) };
    return setFields(workload.ref, [...path, 'rollingUpdate'], limits);
  },

  'stop-one-first': (workload: Workload): Advice => ({
    advice: message('Set {0}, so that one old pod stops first.', 'maxUnavailable: 1'),
    edit: setFields(workload.ref, [...strategyOf(workload).path, 'rollingUpdate'], { maxUnavailable: 1 }).edit,
  }),

  /** budget: the one to add, or what the existing one has to allow. */
  'add-replica'(workload: Workload, budget?: AddedObject | BudgetChange): Advice {
    const { autoscaler, ref } = workload;
    const { advice, edit } = autoscaler
      ? setFields(refOf(autoscaler, 'HorizontalPodAutoscaler'), ['spec'], {
          minReplicas: 2,
          ...((autoscaler.spec?.maxReplicas ?? 2) < 2 && { maxReplicas: 2 }),
        })
      : setFields(ref, ['spec'], { replicas: 2 });
    const title = message('Run 2 replicas');
    if (budget === undefined) return { advice, edit: { ...edit, title } };
    const also = 'beside' in budget ? addBudget(budget) : setBudget(budget);
    return {
      advice: message('{0} {1}', advice, also.advice),
      edit: {
        title: message('Run 2 replicas, and evict one at a time'),
        changes: [...edit.changes, ...also.edit.changes],
        added: also.edit.added,
      },
    };
  },

  'add-budget': (budget: AddedObject): Advice => addBudget(budget),

  'set-budget': (change: BudgetChange): Advice => setBudget(change),

  'keep-one-budget': (): Advice => ({
    advice: message('Remove all but one of them, or give them selectors that do not overlap.'),
  }),

  'allow-other-nodes': (): Advice => ({
    advice: message('Remove it, or let it allow another node.'),
  }),

  'share-data': (): Advice => ({
    advice: message(
      'A second pod could not share its claim. Move the data to a database or a ReadWriteMany claim first.',
    ),
  }),

  recreate(workload: Workload): Advice {
    const { path } = strategyOf(workload);
    const changes = [
      { path: [...path, 'type'], value: 'Recreate' },
      { path: [...path, 'rollingUpdate'], value: undefined },
    ];
    return {
      advice: useRecreate,
      edit: editOf(message('Change to {0}', 'Recreate'), workload.ref, changes),
    };
  },

  /** changes: those of the fix that *Why?* offers for the pending pod. */
  'prefer-apart': (workload: Workload, changes: readonly FieldChange[]): Advice => ({
    advice: message('Make that rule a preference, so that two pods may share a node for a while.'),
    edit: editOf(message('Make it a preference'), workload.ref, changes),
  }),

  'remove-host-port': (): Advice => ({
    advice: message('Remove {0}, and reach the pods through a Service.', 'hostPort'),
  }),

  'request-less': (): Advice => ({ advice: message('Lower {0}, so that one more pod fits.', 'resources.requests') }),

  'raise-quota': (): Advice => ({ advice: message('Raise the quota, so that one more pod fits.') }),

  'catch-error': (emitter?: string): Advice => ({
    advice:
      emitter === undefined
        ? message('Catch that error in the program, and let it connect again later.')
        : message(
            'No try or catch gets that error, because it is an event of {0}. Add a listener with {1}, and let the program connect again later.',
            emitter,
            ".on('error', …)",
          ),
  }),

  reconnect: (): Advice => ({ advice: message('Let the program open a new connection after one has failed.') }),

  'probe-only-the-port'(workload: Workload, container: WorkloadContainer, port: IntOrString): Advice {
    const changes = replaceHandler(container, 'livenessProbe', { tcpSocket: { port } });
    return {
      advice: message('Let it check only the app itself, for example that port {0} is open.', port),
      edit: editOf(message('Change the {0}', 'livenessProbe'), workload.ref, changes),
    };
  },

  'probe-only-the-app': (): Advice => ({ advice: message('Let it check only the app itself, or remove it.') }),

  /** replaced: the index of the volume that has the folder now. */
  'add-claim'(workload: Workload, container: WorkloadContainer, folder: string, replaced?: number): Advice {
    const { ref, pod, podPath, spec } = workload;
    const { volumes = [] } = pod;
    const names = [...volumes, ...(spec.volumeClaimTemplates ?? []).map(({ metadata }) => metadata)];
    const name = volumes[replaced ?? -1]?.name ?? (names.some((each) => each.name === 'data') ? 'kept-data' : 'data');
    const mount = replaced === undefined ? [mountChange(container, name, folder)] : [];
    const title = message('Keep the data in a claim');
    const advice = message('Mount a PersistentVolumeClaim at {0}.', folder);
    if (ref.kind === 'StatefulSet') {
      const others = volumes.filter((_, index) => index !== replaced);
      const removal = { path: [...podPath, 'volumes'], value: others.length === 0 ? undefined : others };
      const template = {
        path: ['spec', 'volumeClaimTemplates', endOfList],
        value: { metadata: { name }, spec: claimSpec },
      };
      return {
        advice: message('{0} {1}', advice, message('A StatefulSet gets it from {0}.', 'volumeClaimTemplates')),
        edit: editOf(title, ref, [...(replaced === undefined ? mount : [removal]), template]),
      };
    }

    const persistentVolumeClaim = { claimName: `${ref.name}-${name}` };
    const volume = [...podPath, 'volumes', replaced ?? endOfList];
    const sources = Object.keys(volumes[replaced ?? -1] ?? {}).filter((key) => key !== 'name');
    const changes = [
      ...mount,
      replaced === undefined
        ? { path: volume, value: { name, persistentVolumeClaim } }
        : { path: [...volume, 'persistentVolumeClaim'], value: persistentVolumeClaim },
      ...sources.map((key) => ({ path: [...volume, key], value: undefined })),
      ...(remedies.recreate(workload).edit?.changes ?? []),
    ];
    const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', spec: claimSpec, hasSelector: false };
    const added = { ...claim, beside: ref, nameSuffix: `-${name}` };
    const isRolling = strategyOf(workload).type !== 'Recreate';
    return {
      advice: isRolling ? message('{0} {1}', advice, remedies.recreate(workload).advice) : advice,
      edit: { ...editOf(title, ref, changes), added },
    };
  },

  'mount-claim': (workload: Workload, container: WorkloadContainer, name: string, folder: string): Advice => ({
    advice: message('Mount it at {0}.', folder),
    edit: editOf(message('Mount {0}', name), workload.ref, [mountChange(container, name, folder)]),
  }),

  /** mount: the path of the volume mount. */
  'move-mount': (workload: Workload, mount: FieldPath, folder: string): Advice =>
    setFields(workload.ref, mount, { mountPath: folder }),
};

/** The key of a row of the remedies. */
export type RemedyId = keyof typeof remedies;

/** A field of a budget, and its new value. */
export interface BudgetChange {
  readonly budget: PodDisruptionBudget;
  readonly field: 'minAvailable' | 'maxUnavailable';
  readonly value: number;
}

/** Fills in a row of the remedies. */
export function remedy<Id extends RemedyId>(id: Id, ...details: Parameters<(typeof remedies)[Id]>): Remedy {
  const fill = remedies[id] as (...all: unknown[]) => Advice;
  return { id, ...fill(...details) } as Remedy;
}

type WithEdit = Advice & { readonly edit: RemedyEdit };

const editOf = (title: Message, object: ObjectRef, changes: readonly FieldChange[]): RemedyEdit => ({
  title,
  changes: changes.map((change) => ({ ...change, object })),
});

function setFields(object: ObjectRef, parent: FieldPath, values: Readonly<Record<string, IntOrString>>): WithEdit {
  const fields = Object.entries(values);
  const text = fields.map(([key, value]) => `${key}: ${value}`).join(', ');
  const changes = fields.map(([key, value]) => ({ path: [...parent, key], value }));
  return { advice: message('Set {0}.', text), edit: editOf(message('Set {0}', text), object, changes) };
}

const handlerOf = ({ port, path }: ProbeTarget): object =>
  path === undefined ? { tcpSocket: { port } } : { httpGet: { path, port } };

const timeoutOf = ({ path }: ProbeTarget): { readonly timeoutSeconds: number } | undefined =>
  path === undefined ? undefined : { timeoutSeconds: probeTimeoutSeconds };

/** A trial knows only the paths that it has requested, and those may change data or need a database. */
const withBetterPath = (advice: Message): Message =>
  message('{0} {1}', advice, message('A cheap path of its own, such as {0}, is better.', '/healthz'));

/** Keeps the probe's other fields. The new handler comes first, so that the probe is never empty. */
function replaceHandler(
  { spec, path }: WorkloadContainer,
  probe: 'readinessProbe' | 'livenessProbe',
  fields: object,
): readonly FieldChange[] {
  const old = (['exec', 'grpc', 'httpGet', 'tcpSocket'] as const).filter((key) => spec[probe]?.[key]);
  const added = Object.entries(fields).flatMap(([key, value]: [string, object]) =>
    old.some((each) => each === key)
      ? Object.entries(value).map(([inner, each]) => ({ path: [...path, probe, key, inner], value: each }))
      : [{ path: [...path, probe, key], value }],
  );
  const removed = old.filter((key) => !(key in fields));
  return [...added, ...removed.map((key) => ({ path: [...path, probe, key], value: undefined }))];
}

/** A hook's time counts against the grace period. */
function withTimeToStop(workload: Workload, seconds: number, advice: Message, changes: readonly FieldChange[]): Advice {
  const title = message('Sleep for {0} s before stopping', seconds);
  if ((workload.pod.terminationGracePeriodSeconds ?? defaultGraceSeconds) >= seconds + shutdownSecondsMin)
    return { advice, edit: editOf(title, workload.ref, changes) };
  const grace = remedies['raise-grace-period'](workload, seconds);
  return {
    advice: message('{0} {1}', advice, grace.advice),
    edit: editOf(title, workload.ref, [...changes, graceChange(workload, seconds)]),
  };
}

const graceChange = ({ podPath }: Workload, hookSeconds: number): FieldChange => ({
  path: [...podPath, 'terminationGracePeriodSeconds'],
  value: hookSeconds + defaultGraceSeconds,
});

/** True if a node takes only one of the pods. */
const keepsApart = ({ pod }: Workload): boolean =>
  pod.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution !== undefined ||
  pod.containers.some(({ ports = [] }) => ports.some(({ hostPort }) => hostPort));

const addBudget = (added: AddedObject): WithEdit => ({
  advice: message('Add a PodDisruptionBudget with {0}, so that a drain takes one pod at a time.', 'maxUnavailable: 1'),
  edit: { title: message('Add a {0}', 'PodDisruptionBudget'), changes: [], added },
});

function setBudget({ budget, field, value }: BudgetChange): WithEdit {
  const { edit } = setFields(refOf(budget, 'PodDisruptionBudget'), ['spec'], { [field]: value });
  return {
    advice: message('Give the budget {0}, so that a drain takes one pod at a time.', `${field}: ${value}`),
    edit,
  };
}

const mountChange = ({ path }: WorkloadContainer, name: string, mountPath: string): FieldChange => ({
  path: [...path, 'volumeMounts', endOfList],
  value: { name, mountPath },
});
