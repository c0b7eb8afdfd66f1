// @module-tag cpu-bound
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { fillPlaceholders } from '../../../../../src/base/index.ts';
import { questionTitle, toGraphHops } from '../../../../../src/editor/extension/views/why/graph-hops.ts';
import {
  answerQuestion,
  type WhyQuestion,
  type WhySources,
} from '../../../../../src/editor/extension/views/why/answer-question.ts';
import { CommandOutcomes } from '../../../../../src/editor/extension/views/why/command-outcomes.ts';
import { questionAboutCommand } from '../../../../../src/editor/extension/views/why/failed-command.ts';
import type { ShellHttpRequest } from '../../../../../src/formats/messages/index.ts';
import { type Event, type ObjectRef, resourceRefs } from '../../../../../src/kubernetes/api/index.ts';
import { createInformerFactory } from '../../../../../src/kubernetes/client/index.ts';
import { findReasons, lookOnce } from '../../../../../src/why/keeper/index.ts';
import { coverageOf } from '../../../../../src/tools/why/coverage.ts';
import { recordedRequests } from '../../../../../src/tools/why/index.ts';
import type { Snapshot } from '../../../../../src/tools/why/snapshot.ts';
import { type Clinic, openClinic, say } from '../../../../why/clinic.ts';

let clinic: Clinic;
let sources: WhySources;
const t = (text: string, ...values: readonly (string | number)[]): string => fillPlaceholders(text, values);
const ref = (kind: string, name: string): ObjectRef => ({ apiVersion: 'v1', kind, namespace: 'default', name });
const pod = (name: string): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: {containers: [{name: main, image: nginx}]}}`;
const service = (name: string, spec: string): string =>
  `{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ${spec}}}`;
const ingress = (name: string, path: string): string =>
  `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: ${name}}, spec: {rules: [{host: ${name}.localhost,
    http: {paths: [{path: ${path}, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}}`;

beforeAll(async () => {
  clinic = await openClinic();
  clinic.keeper.dispose(); // each test asks the rules itself
  const { client, lab } = clinic;
  const informers = createInformerFactory({ client, clock: lab.world.clock });
  informers.start();
  sources = {
    objects: {
      informer: (resource) => informers.informer(resource),
      events: (fieldSelector) => informers.informer<Event>(resourceRefs.Event, { fieldSelector }),
      nowMs: () => lab.world.clock.nowMs(),
      readLog: async () => '',
    },
    hidden: [],
    createTrace: (spec) => client.resource(resourceRefs.PacketTrace).create({ metadata: { name: '' }, spec }),
    reasonOf: () => undefined,
    shownReasons: () => [],
  };
  await clinic.apply(
    [
      ...['api', 'client', 'idle', 'web'].map(pod),
      service('api', 'type: NodePort, ports: [{port: 80, targetPort: 8080, nodePort: 30080}]'),
      service('web', 'ports: [{port: 80}]'),
      ingress('shop', '/shop'),
      ingress('blog', '/'),
    ].join('\n---\n'),
  );
  await lab.advance(20_000);
  await ask({ type: 'send', url: 'api', from: ref('Pod', 'client') });
  await ask({ type: 'send', url: 'shop.localhost/shop' });
  await lab.advance(1000);
  return () => informers.dispose();
});
afterAll(() => clinic.close());

async function ask(question: WhyQuestion, more: Partial<WhySources> = {}): Promise<string> {
  const { path, reasons, notes } = await clinic.lab.passUntil(answerQuestion(question, { ...sources, ...more }));
  const hops = toGraphHops(path, t).map(
    (hop) => `${hop.kind} ${hop.name}${hop.failure ? ' ✕' : hop.isCause ? ' !' : ''}`,
  );
  return [hops.join(' → '), ...reasons.map(({ id }) => id), ...notes.map(say)].filter(Boolean).join('\n');
}

async function offer(command: Partial<ShellHttpRequest>, hidden: readonly string[] = []): Promise<string | undefined> {
  const { items } = await clinic.lab.passUntil(clinic.client.resource(resourceRefs.FailedCall).list());
  const whole = { url: '', isPlainGet: true, exitCode: 0, ...command };
  const question = await clinic.lab.passUntil(
    lookOnce(sources.objects, (view) => questionAboutCommand(whole, items, hidden, view)),
  );
  return question && `${question.type} ${questionTitle(question, t)}`;
}

it('marks the hop that fails, and the one that causes it', async () => {
  expect(await ask({ type: 'send', url: 'shop.localhost/shop' })).toBe(
    'Client your computer → Ingress shop ! → Service web:80 → Pod web:80 → HTTP 404 ✕\ningress-prefix',
  );
});

it('gives the same cause for each object on a failed path', async () => {
  const answer = await ask({ type: 'object', ref: ref('Pod', 'client') });
  expect(answer.split('\n').slice(0, 2)).toEqual(['Client client → Service api:80 ! → Pod api:8080 ✕', 'call-refused']);
  expect(answer).toMatchSnapshot();
  for (const kind of ['Service', 'Pod']) expect(await ask({ type: 'object', ref: ref(kind, 'api') })).toBe(answer);
});

it('says what was checked, and what another cluster does not show', async () => {
  const objects = { ...sources.objects, isOtherCluster: true };
  for (const [name, more] of [
    ['idle', {}],
    ['client', { objects }],
  ] as const) {
    const question = { type: 'object', ref: ref('Pod', name) } as const;
    const { path, reasons, notes } = await clinic.lab.passUntil(answerQuestion(question, { ...sources, ...more }));
    expect([path, reasons]).toEqual([[], []]);
    expect(notes.map(say).join('\n')).toMatchSnapshot();
  }
});

it('calls a Docker container by its name alone', async () =>
  expect(await ask({ type: 'object', ref: ref('DockerContainer', 'db') })).toMatch('settings of: db\n'));

it('sends nothing to a host outside of the lab', async () => {
  const createTrace = vi.fn();
  expect(await ask({ type: 'send', url: 'elsewhere.invalid' }, { createTrace })).toMatch(
    /^elsewhere\.invalid does not lead from your computer into the lab\. .* localhost, .*\(node-1\)$/,
  );
  expect(createTrace).not.toHaveBeenCalled();
});

it.each([
  ['*', true],
  ['default', true],
  ['puzzle', false],
])('with the hidden namespace %s, hides answers and offers: %s', async (namespace, isHidden) => {
  const hidden = [namespace];
  for (const question of [
    { type: 'send', url: 'shop.localhost/shop' },
    { type: 'object', ref: ref('Pod', 'client') },
  ] as const)
    expect((await ask(question, { hidden })).startsWith('Paths are hidden')).toBe(isHidden);
  for (const url of ['shop.localhost/shop', 'localhost:30080'])
    expect((await offer({ url, exitCode: 22 }, hidden)) === undefined).toBe(isHidden);
});

it.each([
  [{ url: 'shop.localhost/shop?token=1' }, 'send shop.localhost/shop'],
  [{ url: '127.0.0.1/shop', host: 'shop.localhost' }, 'send shop.localhost/shop'],
  [{ url: 'shop.localhost/shop', isPlainGet: false }, 'recorded shop.localhost/shop'],
  [{ url: 'api.default/a', sender: 'client', exitCode: 7 }, 'send client → api.default/a'],
  [{ url: 'localhost:30080', exitCode: 52 }, 'send localhost:30080'],
  [{ url: 'api', sender: 'client' }, undefined],
  [{ url: 'api', sender: 'idle', exitCode: 7 }, undefined],
  [{ url: 'api', sender: 'client', namespace: 'other', exitCode: 7 }, undefined],
  [{ url: 'blog.localhost' }, undefined],
  [{ url: 'localhost:3000', exitCode: 7 }, undefined],
  [{ url: 'elsewhere.invalid:30080', exitCode: 7 }, undefined],
])('after %j it offers: %s', async (command, expected) => expect(await offer(command)).toBe(expected));

it('offers a URL again if it fails differently, or has worked in between', async () => {
  const { items } = await clinic.lab.passUntil(clinic.client.resource(resourceRefs.FailedCall).list());
  const outcomes = new CommandOutcomes();
  const isOffered = async (exitCode: number, status?: number): Promise<boolean> => {
    const command = { url: 'shop.localhost/shop', isPlainGet: true, exitCode };
    const records = items.flatMap(({ spec: { response, ...spec }, ...record }) =>
      response && status ? { ...record, spec: { ...spec, response: { ...response, status } } } : [],
    );
    const question = lookOnce(sources.objects, (view) => questionAboutCommand(command, records, [], view));
    return outcomes.isNewFailure(command, (await clinic.lab.passUntil(question))?.symptom);
  };
  expect([await isOffered(22, 404), await isOffered(22, 404), await isOffered(22, 502)]).toEqual([true, false, true]);
  expect([await isOffered(28), await isOffered(0), await isOffered(28)]).toEqual([true, false, true]);
});

it('does not take an old record without a cause for the result of a curl', async () => {
  const url = 'blog.localhost/missing';
  await ask({ type: 'send', url });
  expect(await offer({ url })).toBe(`send ${url}`);
  await clinic.lab.advance(5000);
  expect(await offer({ url })).toBeUndefined();
});

it('suggests a request from a pod that is not behind the Service', async () => {
  const snapshot = { ...sources.objects, namespace: 'default' } as Snapshot;
  const lines = await clinic.lab.passUntil(coverageOf(snapshot, ref('Service', 'api')));
  expect(lines.map(say).at(-1)).toContain('drydock why http://api:80 --from pod/client -n default');
  expect(lines.map(say).at(-1)).toMatchSnapshot();
});

it('does not repeat through the Ingress what an app’s own nginx has answered', async () => {
  const response = { host: 'web', path: '/', status: 502, block: 'location /' };
  const call = { pod: { namespace: 'default', name: 'web' }, response };
  const requests = await clinic.lab.passUntil(lookOnce(sources.objects, (view) => recordedRequests([call], view)));
  expect(requests).toMatchObject([{ target: 'web/', retry: undefined }]);
});

it('tells of a repeated error beside unrelated advice', async () => {
  await clinic.apply(pod('noisy').replace('image: nginx', `image: nginx, env: [{name: MODE, value: '"fast"'}]`));
  await clinic.lab.advance(20_000);
  const readLog = async () => 'error: no luck\n'.repeat(3);
  const reasons = await clinic.lab.passUntil(
    findReasons({ ...sources.objects, namespace: 'default', wantsLogOf: () => true, readLog }),
  );
  const ids = reasons.filter(({ object }) => object.name === 'noisy').map(({ id }) => id);
  expect(ids).toEqual(['variable-value', 'log-repeats']);
});
