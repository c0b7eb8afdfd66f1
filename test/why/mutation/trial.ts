import { gatewayApiLabel } from '../../../src/base/index.ts';
import { type Event, type PacketTrace, resourceRefs, StatusError } from '../../../src/kubernetes/api/index.ts';
import { createInformerFactory } from '../../../src/kubernetes/client/index.ts';
import type { Fix, Reason } from '../../../src/why/index.ts';
import { type FindOptions, findReasons } from '../../../src/why/keeper/index.ts';
import { followUrl } from '../../../src/tools/why/follow-url.ts';
import { type Clinic, openClinic, say, tell } from '../clinic.ts';
import { press } from '../press-fix.ts';
import type { App } from './apps.ts';
import type { Mutation } from './mutations.ts';
import { namesField } from './oracle.ts';

/** What Why? has made of a mutation that stops its app. */
export interface Verdict {
  readonly mutation: Mutation;
  readonly reasons: readonly Reason[];
  readonly isNamed: boolean;
  readonly fixCount: number;
  /** The titles of the fixes after which the app still does not answer. */
  readonly badFixes: readonly string[];
}

const visitor = { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: 'visitor' } as const;
const startMs = 60_000;
/** Longer than a back-off that has grown during the start. */
const recoveryMs = 240_000;

/** Undefined if the API server refuses the mutation, or the app still answers. Each fix gets a cluster of its own. */
export function judge(mutation: Mutation): Promise<Verdict | undefined> {
  const { app } = mutation;
  return withApp(app, async (clinic) => {
    if (await answers(clinic, app)) return undefined;
    const reasons = await askWhy(clinic, app);
    const offered = new Map(
      reasons.flatMap(({ fixes }) => fixes.filter(isComplete)).map((fix) => [JSON.stringify(fix), fix]),
    );
    // Two workloads that miss the same Secret have the same button, and both need it.
    const titles = [...new Set(Array.from(offered.values(), ({ title }) => say(title)))];
    const badFixes: string[] = [];
    for (const title of titles) {
      const fixes = [...offered.values()].filter((fix) => say(fix.title) === title);
      const isGood = await (title === titles[0]
        ? helps(clinic, app, fixes)
        : withApp(app, (fresh) => fresh.lab.advance(startMs).then(() => helps(fresh, app, fixes))));
      if (!isGood) badFixes.push(title);
    }
    const isNamed = reasons.some((reason) => namesField(reason, mutation));
    return { mutation, reasons, isNamed, fixCount: titles.length, badFixes };
  });
}

/** The verdicts of those mutations that stop their app. */
export async function judgeAll(mutations: readonly Mutation[]): Promise<readonly Verdict[]> {
  const verdicts: (Verdict | undefined)[] = [];
  for (const mutation of mutations) verdicts.push(await judge(mutation));
  return verdicts.filter((verdict) => verdict !== undefined);
}

/** A verdict, for the message of a test. */
export const tellVerdict = ({ mutation, reasons, isNamed, badFixes }: Verdict): string =>
  [
    `${isNamed ? 'named' : 'MISSED'} ${mutation.title}`,
    ...badFixes.map((title) => `BAD FIX ${title}`),
    ...new Set(reasons.map((reason) => tell(reason).replaceAll('\n', ' | '))),
  ].join('\n  ');

/** Runs an app in a new cluster. Undefined if the API server refuses it. */
export async function withApp<T>(app: App, use: (clinic: Clinic) => Promise<T>): Promise<T | undefined> {
  const clinic = await openClinic();
  const pod = `{apiVersion: v1, kind: Pod, metadata: {name: visitor}, spec: {containers: [{name: shell, image: busybox, command: [sleep, '9999']}]}}`;
  try {
    if (app.objects.some(({ kind }) => kind === 'Gateway')) {
      await clinic.patch('Namespace', 'kube-system', { metadata: { labels: { [gatewayApiLabel]: 'on' } } });
      await clinic.lab.advance(12_000);
    }
    const manifests = [...app.objects.map((object) => JSON.stringify(object)), pod];
    return (await isAccepted(clinic.apply(manifests.join('\n---\n')))) ? await use(clinic) : undefined;
  } finally {
    await clinic.close();
  }
}

/** True once all URLs of the app give 200. */
export async function answers(clinic: Clinic, { urls }: App, limitMs: number = startMs): Promise<boolean> {
  const { lab } = clinic;
  const send = (url: string): Promise<PacketTrace> =>
    createTrace(clinic, { from: isLocal(url) ? {} : { pod: visitor.name, namespace: 'default' }, to: {}, url });
  for (const endMs = lab.world.clock.nowMs() + limitMs; lab.world.clock.nowMs() < endMs;) {
    await lab.advance(15_000);
    const traces = await lab.passUntil(Promise.all(urls.map(send)));
    if (traces.every(({ status }) => status?.request?.status === 200)) return true;
  }
  return false;
}

/** What the editor shows, and what `drydock why URL` adds. */
export async function askWhy(clinic: Clinic, { urls }: App): Promise<readonly Reason[]> {
  const followed = await withObjects(clinic, (objects) =>
    Promise.all(
      urls.map((url) =>
        followUrl(
          { objects, createTrace: (spec) => createTrace(clinic, spec) },
          url,
          isLocal(url) ? undefined : visitor,
        ),
      ),
    ),
  );
  await clinic.lab.advance(3_000);
  return [...clinic.keeper.current, ...followed.flatMap(({ reasons }) => reasons)];
}

/** What `drydock why` finds in the namespace default. It sends no request. */
export const reasonsInNamespace = (clinic: Clinic): Promise<readonly Reason[]> =>
  withObjects(clinic, (objects) => findReasons({ ...objects, namespace: 'default', wantsLogOf: () => true }));

function withObjects<T>(clinic: Clinic, use: (objects: FindOptions) => Promise<T>): Promise<T> {
  const { clock } = clinic.lab.world;
  const informers = createInformerFactory({ client: clinic.client, clock });
  informers.start();
  const objects: FindOptions = {
    informer: (ref) => informers.informer(ref),
    events: (fieldSelector) => informers.informer<Event>(resourceRefs.Event, { fieldSelector }),
    nowMs: () => clock.nowMs(),
    readLog: clinic.readLog,
  };
  return clinic.lab.passUntil(use(objects)).finally(() => informers.dispose());
}

/** A placeholder does not claim to be the app, and a new ConfigMap opens as a draft that the user fills in. */
const isComplete = (fix: Fix): boolean =>
  fix.kind === 'change' ? fix.title.text !== 'Run a placeholder' : fix.kind === 'create' && !('data' in fix.manifest);

async function helps(clinic: Clinic, app: App, fixes: readonly Fix[]): Promise<boolean> {
  for (const fix of fixes) {
    const pressed = fix.kind === 'create' ? clinic.apply(JSON.stringify(fix.manifest)) : press(clinic, fix);
    if (!(await isAccepted(pressed))) return false;
  }
  if (await answers(clinic, app)) return true;
  // A StatefulSet does not replace a broken pod. Why? then says which one to delete.
  const [old] = clinic.keeper.current.find(({ id }) => id === 'set-old-pod')?.sentence.values ?? [];
  if (old !== undefined) await clinic.remove('Pod', 'default', String(old));
  return answers(clinic, app, recoveryMs);
}

const isAccepted = (write: Promise<void>): Promise<boolean> =>
  write.then(
    () => true,
    (error: unknown) => (error instanceof StatusError ? false : Promise.reject(error)),
  );

const isLocal = (url: string): boolean => new URL(url).hostname.endsWith('.localhost');

/** Lets the lab send a request. */
export const createTrace = ({ client }: Clinic, spec: PacketTrace['spec']): Promise<PacketTrace> =>
  client.resource(resourceRefs.PacketTrace).create({ metadata: { name: '' }, spec });
