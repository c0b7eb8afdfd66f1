import { type Message, message, messageOf } from '../../../../base/index.ts';
import { type Container, type Deployment, type Pod, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { isPermanent } from '../../../../why/index.ts';
import { isServing } from '../../../../project/trial/disruptions/index.ts';
import type { TrialName, TrialReport } from '../../../lessons/index.ts';
import { drainNodes } from './drain-nodes.ts';
import { chooseCause } from './trial-cause.ts';
import { type Advice, TrialFailure, type TrialOptions, TrialRun, TrialTimeout } from './trial-run.ts';
import { type Reply, Visitor } from './visitor.ts';

/** Resolves with what it has shown. Rejects with TrialFailure. */
type Trial = (run: TrialRun, visitor: Visitor) => Promise<Message>;

const trials: Readonly<Record<TrialName, Trial>> = { page, entry, ingress, data, release, isolation, load, drain };
const webPath = '/whoami';
const apiPath = '/api/entries';
const workPath = '/api/work';
const apiUrl = `http://api:8080${apiPath}`;
const sampleSize = 20;
/** The limit for a rollout or a scale-up. */
const changeMsMax = 150_000;
const apiAdvice: Advice = {
  suspects: ['api', 'db', 'NetworkPolicy'],
  fallback: message(
    'Check the ports of the Services api and db, DB_HOST, DB_PASSWORD, and any NetworkPolicy. Pods read changed variables only after kubectl rollout restart.',
  ),
};
const ingressAdvice: Advice = {
  suspects: ['Ingress', 'web', 'api', 'NetworkPolicy'],
  fallback: message('Check the host, paths, pathType and Service ports: kubectl describe ingress'),
};

/** Runs a trial, and resolves with its verdict. Never rejects. The caller then removes its leftovers. */
export async function runTrial(name: TrialName, options: TrialOptions): Promise<TrialReport> {
  const run = new TrialRun(options);
  try {
    await run.settle(...(name === 'page' ? ['web'] : ['web', 'db', 'api']));
    const finding = await trials[name](run, new Visitor(run, await run.startVisitor()));
    return { phase: 'passed', sentences: [finding, ...run.tally] };
  } catch (error) {
    if (options.signal.aborted) return { phase: 'stopped', sentences: [] };
    if (error instanceof TrialFailure) return explainFailure(run, error);
    return { phase: 'failed', sentences: [message('The trial could not finish: {0}', messageOf(error))] };
  }
}

/** Runs while the visitor still exists, because *Why?* forgets some failed requests together with their caller. */
async function explainFailure(run: TrialRun, failure: TrialFailure): Promise<TrialReport> {
  const { finding, advice } = failure;
  const cause = advice && chooseCause(await run.readReasons(), advice.suspects);
  const sentences = cause === undefined && advice?.fallback ? [finding, advice.fallback] : [finding];
  if (failure instanceof TrialTimeout) return { phase: 'stopped', sentences, cause };
  return { phase: 'failed', sentences: [...sentences, ...run.tally], cause };
}

async function page(run: TrialRun, visitor: Visitor): Promise<Message> {
  const advice = {
    suspects: ['web', 'NetworkPolicy'],
    fallback: message('Check the selector, port and targetPort: kubectl describe service web'),
  };
  await visitor.expect(`http://web${webPath}`, advice);
  return sample(run, visitor, [`http://web${webPath}`], advice);
}

async function entry(run: TrialRun, visitor: Visitor): Promise<Message> {
  await reachApi(run, visitor);
  const { title } = await sign(visitor);
  if (!title) throw new TrialFailure(message('The API has no variable TITLE. Take it from the ConfigMap.'));
  const finding = await sample(run, visitor, [apiUrl], apiAdvice);
  if (await isSigned(visitor)) return finding;
  throw new TrialFailure(message('The new entry can’t be read back. The Service db has to lead to exactly one pod.'));
}

async function ingress(run: TrialRun, visitor: Visitor): Promise<Message> {
  await reachApp(run, visitor);
  return sample(run, visitor, [webPath, apiPath], ingressAdvice);
}

async function data(run: TrialRun, visitor: Visitor): Promise<Message> {
  await reachApi(run, visitor);
  const pods = await run.listPods('db');
  if (pods.length > 1)
    throw new TrialFailure(
      message(
        'The database has {0} pods, and must have one. Check replicas. If you now use a StatefulSet, delete the Deployment db.',
        pods.length,
      ),
    );
  const before = countEntries(await sign(visitor));
  run.report(message('Wrote an entry. Deleting the database’s pod …'));
  await visitor.browseDuring([apiUrl], async () => {
    for (const { metadata } of pods) await run.client.resource(resourceRefs.Pod).delete(metadata);
    await run.settle('db');
  });
  const after = countEntries(await visitor.expect(apiUrl, apiAdvice));
  const finding = message('Entries before the pod was deleted: {0}. After: {1}.', before, after);
  const hasClaim = pods.every(({ spec }) => spec.volumes?.some((volume) => volume.persistentVolumeClaim));
  if (hasClaim && (await isSigned(visitor))) return finding;
  throw new TrialFailure(finding, {
    suspects: ['db', 'PersistentVolumeClaim'],
    fallback: message('Redis writes to /data. Is a PersistentVolumeClaim mounted there?'),
  });
}

async function release(run: TrialRun, visitor: Visitor): Promise<Message> {
  await reachApp(run, visitor);
  const deployments = run.client.resource(resourceRefs.Deployment);
  const api = { namespace: run.namespace, name: 'api' };
  const { spec } = await deployments.get(api);
  const unfinished = message('The rollout does not finish. Look at: kubectl describe deployment api');
  if (spec.paused) throw new TrialFailure(message('The Deployment api is paused, so it rolls nothing out.'));
  const containers = spec.template.spec?.containers ?? [];
  const container = containers.find(({ image }) => image?.includes('guestbook-api')) ?? containers[0];
  const version = container?.image?.endsWith(':2') ? '1' : '2';
  const image = `guestbook-api:${version}`;
  run.report(message('Rolling out {0} …', image));
  await visitor.browseDuring([apiPath], async () => {
    const patch = { spec: { template: { spec: { containers: [{ name: container?.name, image }] } } } };
    await deployments.patch(api, patch, { type: 'application/strategic-merge-patch+json' });
    await run.waitOut(
      async () => {
        const isNew = (pod: Pod): boolean => isServing(pod) && pod.spec.containers.some((one) => one.image === image);
        const isDone = (await run.listPods('api')).every(isNew) && visitor.replies.at(-1)?.version === version;
        return isDone ? undefined : unfinished;
      },
      { msMax: changeMsMax, suspects: ['api'] },
    );
  });
  visitor.expectNoLoss({ suspects: [], fallback: explainDowntime(spec, container) });
  return message('All API pods now run {0}.', image);
}

/** *Why?* can't tell this, because the app is healthy again after the rollout. */
function explainDowntime({ strategy }: Deployment['spec'], container: Container | undefined): Message {
  if (strategy?.type === 'Recreate')
    return message('The strategy Recreate stops all old pods before a new one starts.');
  const probe = container?.readinessProbe ?? container?.startupProbe;
  if (probe === undefined) return message('The API has no readinessProbe, so its pods get requests while they start.');
  if (probe.tcpSocket)
    return message('A tcpSocket probe passes as soon as the port is open, before the API can answer.');
  return message('A ready pod has to answer at all times. Check the API’s readinessProbe and strategy.');
}

async function isolation(run: TrialRun, visitor: Visitor): Promise<Message> {
  await reachApp(run, visitor);
  run.report(message('Connecting to the database from other pods …'));
  const [database] = await run.listPods('db');
  const others = [...(await run.listPods('web')), visitor.pod, await run.startVisitor('default')];
  const connects = async (pod: Pod): Promise<readonly string[]> => {
    const exitCode = await run.exec(pod, 'nc -z -w 3 "$1" 6379; echo $?', [database?.status?.podIP ?? '']);
    if (exitCode.trim().endsWith('127')) throw new Error(`${pod.metadata.name}: nc: not found`);
    return exitCode.trim() === '0' ? [`${pod.metadata.namespace}/${pod.metadata.name}`] : [];
  };
  const admitted = (await Promise.all(others.map(connects))).flat();
  if (admitted[0] === undefined)
    return message('The API reaches the database. All {0} other pods were blocked.', others.length);
  const finding = message(
    'Of {0} pods that should be blocked, {1} reached the database.',
    others.length,
    admitted.length,
  );
  const policies = await run.client.resource(resourceRefs.NetworkPolicy).list({ namespace: run.namespace });
  throw new TrialFailure(finding, {
    suspects: ['NetworkPolicy'],
    fallback:
      policies.items.length === 0
        ? message('There is no NetworkPolicy in the namespace {0}. Apply one.', run.namespace)
        : message('One is {0}. Check the policy’s podSelector and from.', admitted[0]),
  });
}

async function load(run: TrialRun, visitor: Visitor): Promise<Message> {
  await reachApp(run, visitor);
  const before = (await run.listPods('api')).length;
  const advice = {
    suspects: ['HorizontalPodAutoscaler'],
    fallback: message('Check the HPA’s target and maxReplicas, and the API’s CPU request: kubectl describe hpa'),
  };
  let ready = before;
  const findProblem = async (): Promise<Message | undefined> => {
    const { items } = await run.client
      .resource(resourceRefs.HorizontalPodAutoscaler)
      .list({ namespace: run.namespace });
    const { spec, status } = items.find((one) => one.spec.scaleTargetRef.name === 'api') ?? {};
    const cannotScale = message('No HPA can add pods to the Deployment api.');
    if (spec === undefined || spec.maxReplicas <= (spec.minReplicas ?? 1)) throw new TrialFailure(cannotScale, advice);
    // The condition alone may be left from before the learner's fix.
    const { apiVersion, kind } = spec.scaleTargetRef;
    const isDeployment = apiVersion === 'apps/v1' && kind === 'Deployment';
    if (!isDeployment && status?.conditions?.some(({ reason }) => reason === 'FailedGetScale'))
      throw new TrialFailure(cannotScale, advice);
    if (!spec.metrics?.every(({ resource, containerResource }) => (resource ?? containerResource)?.name === 'cpu'))
      throw new TrialFailure(message('The HPA has to scale on CPU alone.'));
    const pods = await run.listPods('api');
    const isRelative = spec.metrics?.some(({ resource }) => resource?.target.type === 'Utilization');
    if (isRelative && pods.some((pod) => pod.spec.containers.some(({ resources }) => !resources?.requests?.['cpu'])))
      throw new TrialFailure(message('The API’s pods request no CPU, so the HPA can’t compute a percentage.'));
    ready = pods.filter(isServing).length;
    run.report(message('Sending load. API pods: {0} → {1}. This can take two minutes …', before, ready));
    // After an earlier trial, the HPA stays at its maximum for some minutes.
    const isAtMax = ready >= spec.maxReplicas && status?.conditions?.some(({ reason }) => reason === 'TooManyReplicas');
    const hasGrown = Math.min(ready, status?.desiredReplicas ?? 0) > Math.max(before, spec.minReplicas ?? 1);
    return (hasGrown || isAtMax) && visitor.countPods() >= ready ? undefined : advice.fallback;
  };
  await visitor.browseDuring([workPath], () =>
    run.waitOut(findProblem, { msMax: changeMsMax, suspects: advice.suspects }),
  );
  return message('API pods under load: {0} → {1}. All of them answered.', before, ready);
}

async function drain(run: TrialRun, visitor: Visitor): Promise<Message> {
  await reachApp(run, visitor);
  let evicted = 0;
  await visitor.browseDuring([webPath, apiPath], async () => {
    evicted = await drainNodes(run, ['web', 'api']);
  });
  visitor.expectNoLoss({
    suspects: [],
    fallback: message('Check the readinessProbes of web and api, and the preStop hook of web.'),
  });
  return message('Evicted pods: {0}. The nodes are uncordoned again.', evicted);
}

/** Waits for each API pod, because one without a probe is ready before it works. */
async function reachApi(run: TrialRun, visitor: Visitor): Promise<void> {
  await visitor.expect(apiUrl, apiAdvice);
  for (const { status } of (await run.listPods('api')).filter(isServing))
    await visitor.expect(`http://${status?.podIP}:8080/healthz`, apiAdvice);
}

async function reachApp(run: TrialRun, visitor: Visitor): Promise<void> {
  await reachApi(run, visitor);
  const findProblem = async (): Promise<Message | undefined> => {
    const { items } = await run.client.resource(resourceRefs.Ingress).list({ namespace: run.namespace });
    const hasAddress = items.some(({ status }) => status?.loadBalancer?.ingress?.length);
    const problem = message('No Ingress has an address. Apply one with the class nginx.');
    if (items.length === 0) throw new TrialFailure(problem);
    return hasAddress ? undefined : problem;
  };
  await run.waitOut(findProblem, {
    msMax: 30_000,
    suspects: ['Ingress'],
    isHopeless: (reasons) => reasons.some((reason) => reason.object.kind === 'Ingress' && isPermanent(reason)),
  });
  for (const path of [webPath, apiPath, workPath]) await visitor.expect(path, ingressAdvice);
}

async function sample(run: TrialRun, visitor: Visitor, targets: readonly string[], advice: Advice): Promise<Message> {
  run.report(message('Sending requests …'));
  await visitor.browseDuring(targets, () =>
    run.waitOut(async () => (visitor.replies.length < sampleSize ? message('Sending requests …') : undefined)),
  );
  visitor.expectNoLoss(advice);
  return message('Pods that answered: {0}.', visitor.countPods());
}

const sign = (visitor: Visitor): Promise<Reply> =>
  visitor.expect(apiUrl, apiAdvice, { author: visitor.pod.metadata.name, text: 'I was here! 다녀갑니다!' });

const isSigned = async (visitor: Visitor): Promise<boolean> =>
  (await visitor.expect(apiUrl, apiAdvice)).body.includes(visitor.pod.metadata.name);

const countEntries = ({ body }: Reply): number => body.split('"author":').length - 1;
