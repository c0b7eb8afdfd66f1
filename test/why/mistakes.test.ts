// @module-tag cpu-bound
import { ingressClasses } from '../../src/kubernetes/api/index.ts';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { changeFields, stringifyObject } from '../../src/editor/language/index.ts';
import { isPodReady } from '../../src/kubernetes/api/index.ts';
import { isPlaceholderNote, type Reason, viewedResources, withChanges } from '../../src/why/index.ts';
import { openClinic, say, tell } from './clinic.ts';
import { press } from './press-fix.ts';
import { backend, documentsOf, type WrongManifest, wrongManifests } from './wrong-manifests.ts';

const nameOf = ({ object, writtenAs = object }: Reason): string => writtenAs.name;

describe('a manifest that fails when it runs', () => {
  const cases = Object.entries(wrongManifests).map(([name, wrong], index) => ({
    name,
    ...wrong,
    documents: documentsOf(name, wrong, index % 3 === 1 ? 'Deployment' : 'Pod'),
  }));
  const told: Reason[] = [];
  let left: readonly Reason[];
  let steady: readonly (string | undefined)[];

  beforeAll(async () => {
    const clinic = await openClinic(2);
    const { lab, keeper, client } = clinic;
    const current = (): readonly Reason[] => keeper.current.filter((reason) => !isPlaceholderNote(reason));
    await clinic.apply(backend);
    await lab.advance(5_000);
    await clinic.apply(cases.flatMap(({ documents }) => documents).join('---\n'));
    await lab.advance(15_000);
    for (let look = 0; look < 12; look++) {
      await lab.advance(3_000);
      told.push(...current().filter(({ cause, id }) => cause === undefined && id !== 'name-unknown'));
    }
    for (const { name } of cases) await press(clinic, told.findLast((reason) => nameOf(reason) === name)?.fixes[0]);
    await lab.advance(65_000);
    left = current();
    const { items } = await lab.passUntil(client.resource(viewedResources.Pod).list({ namespace: 'default' }));
    const sinceMs = lab.world.clock.nowMs() - 15_000;
    steady = items
      .filter(
        (pod) =>
          isPodReady(pod) && Date.parse(pod.status?.containerStatuses?.[0]?.state?.running?.startedAt ?? '') < sinceMs,
      )
      .map(({ metadata }) => metadata.labels?.['app']);
    await clinic.close();
  }, 240_000);

  it.each(cases)(
    '$name gets its cause and no other, and the fix repairs it',
    ({ name, id, sentence, hasNoFix, documents }) => {
      const own = told.filter((reason) => nameOf(reason) === name);
      const said = new Set(own.map((reason) => `${reason.id}: ${say(reason.sentence).slice(0, sentence.length)}`));
      expect([...said], own.slice(-1).map(tell).join()).toEqual([`${id}: ${sentence}`]);
      const fix = own.at(-1)?.fixes[0];
      expect(fix?.kind).toBe(hasNoFix ? 'open' : 'change');
      if (fix?.kind !== 'change') return;
      expect(left.filter((reason) => nameOf(reason) === name).map(tell)).toEqual([]);
      expect(steady).toContain(name);

      const flow = documents.find((text) => text.includes(`kind: ${fix.object.kind}`)) ?? '';
      const block = stringifyObject(parse(flow));
      for (const text of [flow, block, block.replaceAll('\n', '\r\n')])
        expect(parse(changeFields(text, fix.changes))).toEqual(withChanges(parse(flow), fix.changes));
    },
  );
});

it('offers the Service that nginx misses', async () => {
  const clinic = await openClinic();
  onTestFinished(() => clinic.close());
  await clinic.apply(documentsOf('web', wrongManifests['upstream'] as WrongManifest, 'Pod').join('---\n'));
  const [fix] = (await clinic.reason('nginx-upstream')).fixes;
  await clinic.apply(JSON.stringify(fix?.kind === 'create' && fix.manifest));
  await clinic.lab.advance(60_000);
  const { lab, client } = clinic;
  const pod = await lab.passUntil(client.resource(viewedResources.Pod).get({ namespace: 'default', name: 'web' }));
  expect(pod.status?.containerStatuses?.[0]?.state).toHaveProperty('running');
  expect(fix).toMatchObject({ manifest: { spec: { ports: [{ port: 8081 }] } } });
});

it('paths of Ingresses that ingress-nginx refuses or takes literally', async () => {
  const clinic = await openClinic();
  onTestFinished(() => clinic.close());
  const ingress = (name: string, host: string, path: string, type = 'Prefix', annotation = 'ssl-redirect') => `---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: ${name}, annotations: {nginx.ingress.kubernetes.io/${annotation}: "true"}}
spec:
  ingressClassName: nginx
  rules: [{host: ${host}, http: {paths: [{path: "${path}", pathType: ${type}, backend: {service: {name: backend, port: {number: 8081}}}}]}}]
`;
  // The webhook refuses these, unless their class is another controller's while they are applied.
  const otherClass =
    '---\n{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: nginx}, spec: {controller: a.example/b}}\n';
  await clinic.apply(backend + otherClass + ingress('older', 'a', '/api'));
  await clinic.lab.advance(2_000);
  await clinic.apply(
    ingress('newer', 'a', '/api') +
      ingress('canary', 'a', '/api', 'Prefix', 'canary') +
      ingress('prefix', 'b', '/api(/|$)(.*)', 'Prefix', 'use-regex') +
      ingress('star', 'c', '/*', 'ImplementationSpecific') +
      ingress('unmarked', 'd', '/v[12]'),
  );
  await clinic.client.resource(ingressClasses).delete({ name: 'nginx' });
  await clinic.lab.advance(8_000);
  const reasons = clinic.keeper.current;
  expect(reasons.map(({ object, id, sentence }) => [object.name, id, say(sentence)])).toEqual([
    ['newer', 'ingress-conflict', 'The Ingress older already has a/api, and gets its requests.'],
    [
      'prefix',
      'ingress-pattern',
      'The path /api(/|$)(.*) is a regular expression, which the pathType Prefix does not allow.',
    ],
    ['star', 'ingress-pattern', 'The path /* is taken literally, not as a pattern.'],
    ['unmarked', 'ingress-pattern', 'The path /v[12] is taken literally, not as a pattern.'],
  ]);
  for (const { fixes } of reasons) await press(clinic, fixes[0]);
  await clinic.lab.advance(2_000);
  expect(clinic.keeper.current).toEqual([]);
});
