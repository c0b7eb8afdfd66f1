import { afterAll, beforeAll, expect, it } from 'vitest';
import { inEnglish } from '../../src/base/index.ts';
import { fixOf, toGraphReasons } from '../../src/editor/extension/views/graph/graph-reasons.ts';
import { otherNamespacesWithProblems } from '../../src/tools/why/other-namespaces.ts';
import { stillCollecting } from '../../src/why/index.ts';
import { deployment, manifest, service } from '../add-ons/manifests.ts';
import { say } from './clinic.ts';
import { openTerminal, type Terminal } from './terminal.ts';

let lab: Terminal;
beforeAll(async () => {
  lab = await openTerminal();
  await lab.type('kubectl create serviceaccount add-on');
});
afterAll(() => lab.close());

const apply = (...objects: object[]) => lab.type(`kubectl apply -f - <<'END'\n${manifest(...objects)}\nEND`);

it('says that facts are still collected, until a new program has run for a while', async () => {
  const ask = (name: string) => lab.look((view) => stillCollecting(view, (ref) => ref.name === name));
  await apply(deployment('default', 'postgres', { image: 'nginx' }), service('default', 'postgres', { port: 5432 }));
  await lab.type('sleep 5s');
  expect(say((await ask('postgres')) ?? expect.unreachable())).toContain('Deployment postgres has just started');
  expect(await ask('other')).toBeUndefined();
  await lab.type('sleep 30s');
  expect(await ask('postgres')).toBeUndefined();
});

it('gives one card for a failing probe and the misspelled host behind it, with its fix', async () => {
  const script = `echo 'server { return 503; }' > /etc/nginx/conf.d/default.conf; nginx
    while :; do wget -q -T1 -O- $PGHOST:5432; sleep 5; done`;
  await apply(
    deployment('default', 'api', {
      image: 'nginx:alpine',
      command: ['sh', '-c', script],
      env: [{ name: 'PGHOST', value: 'postgers' }],
      readinessProbe: { httpGet: { port: 80 }, periodSeconds: 5 },
    }),
  );
  await lab.run('sleep 60s'); // until the probe is a problem too
  const { object } = await lab.reason('name-unknown');
  const options = { t: inEnglish, placeOf: () => undefined, isRunning: () => false, lessons: new Map() };
  const { reasons, problemCount } = toGraphReasons(lab.shown(), options);

  expect(problemCount).toBe(1);
  expect(reasons[0]).toMatchObject({ id: 'name-unknown', sentence: expect.stringContaining('“postgers”') });
  expect(reasons[0]?.facts?.join()).toContain('503');
  expect(reasons[0]?.fixes[0]).toBe('Change to postgres');
  expect(fixOf(lab.shown(), { type: 'fix', reason: 'name-unknown', object, fix: 0 }, () => undefined)).toMatchObject({
    changes: [{ value: 'postgres' }],
  });
});

it('names the other namespaces with problems, but no healthy or hidden one', async () => {
  for (const [namespace, image] of Object.entries({ shop: 'ngnix', quiz: 'ngnix', fine: 'nginx' }))
    await lab.type(
      `kubectl create namespace ${namespace}\nkubectl -n ${namespace} create deployment a --image=${image}`,
    );
  await lab.type('kubectl -n kube-system create deployment a --image=ngnix\nsleep 10s');
  const asking = otherNamespacesWithProblems({ ...lab.sources, namespace: 'default' }, [], ['quiz']);
  expect((await Promise.all([asking, lab.run('sleep 1s')]))[0]).toEqual(['shop']);
});
