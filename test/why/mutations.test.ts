// @module-tag cpu-bound
import { expect, it } from 'vitest';
import type { Reason } from '../../src/why/index.ts';
import { tell } from './clinic.ts';
import { expectCause } from './expect-cause.ts';
import { type App, apps } from './mutation/apps.ts';
import { mutationsOf } from './mutation/mutations.ts';
import { namesField } from './mutation/oracle.ts';
import { answers, askWhy, judgeAll, tellVerdict, withApp } from './mutation/trial.ts';

it.each(apps)('$name answers, and gets no reason', async (app) => {
  const seen = await withApp(app, async (clinic) => [
    await answers(clinic, app),
    (await askWhy(clinic, app)).map(tell),
  ]);
  expect(seen).toEqual([true, []]);
});

it('Why? names the changed field in a sample of mutations, and its fixes work', async () => {
  const verdicts = await judgeAll(apps.flatMap((app) => mutationsOf(app, 1).slice(0, 5)));
  expect(verdicts.length).toBeGreaterThan(7);
  const missed = verdicts.filter(({ isNamed }) => !isNamed).map(tellVerdict);
  expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(1);
  expect(verdicts.filter(({ badFixes }) => badFixes.length > 0).map(tellVerdict)).toEqual([]);
  // The oracle refuses the answer to another mutation.
  const confused = verdicts.filter(({ mutation }, index) =>
    verdicts.at(index - 1)?.reasons.some((reason) => namesField(reason, mutation)),
  );
  expect(confused.length).toBeLessThan(verdicts.length / 4);
});

/** The reason with this id after one replacement in the JSON of an app. */
async function reasonAfter(id: string, name: string, old: string, next: string): Promise<Reason | undefined> {
  const working = apps.find((app) => app.name === `${name}.yaml`) as App;
  const app: App = { ...working, objects: JSON.parse(JSON.stringify(working.objects).replace(old, next)) };
  return withApp(app, async (clinic) => {
    await answers(clinic, app);
    return (await askWhy(clinic, app)).find((each) => each.id === id);
  });
}

it('a selector that takes the pods of another Service', async () => {
  expectCause(
    await reasonAfter(
      'service-other-app',
      'ingress',
      '"selector":{"app":"storefront"}',
      '"selector":{"app":"catalog"}',
    ),
    {
      id: 'service-other-app',
      health: 'warning',
      object: 'Service web',
      field: 'spec.selector.app',
      fixes: [{ change: 'Service web', set: { 'spec.selector.app': 'storefront' } }],
    },
  );
});

it('a mistyped path beside a rule for all paths', async () => {
  expectCause(await reasonAfter('ingress-other-rule', 'ingress', '/api', '/apii'), {
    id: 'ingress-other-rule',
    health: 'warning',
    object: 'Ingress entrance',
    field: 'spec.rules.0.http.paths.0',
  });
});

it('a mistyped variable in the arguments', async () => {
  expectCause(await reasonAfter('variable-unset', 'redis', '(PASSWORD)', '(PASWORD)'), {
    id: 'variable-unset',
    health: 'none',
    object: 'Deployment cache-server',
    field: 'spec.template.spec.containers.0.args.1',
    fixes: [{ change: 'Deployment cache-server', set: { 'spec.template.spec.containers.0.args.1': '$(PASSWORD)' } }],
  });
});

it('a connection that hangs for more than a minute', async () => {
  const reason = await reasonAfter('call-wrong-port', 'redis', '"6380"', '"6381"');
  expectCause(
    reason,
    { id: 'call-wrong-port', health: 'none', object: 'Service cache', field: 'spec.ports' },
    reason && tell(reason).replace(/counter-web-\S+/, 'counter-web-…'),
  );
});

it('a ConfigMap without keys', async () => {
  expectCause(await reasonAfter('mount-empty', 'proxy', '"data":', '"dta":'), {
    id: 'mount-empty',
    health: 'warning',
    object: 'Pod proxy-…',
    field: 'Deployment proxy: spec.template.spec.volumes.0.configMap.name',
  });
});

it('a mistyped StorageClass', async () => {
  expectCause(await reasonAfter('claim-class', 'stateful', 'standard', 'standrad'), {
    id: 'claim-class',
    health: 'warning',
    object: 'PersistentVolumeClaim content-wiki-0',
    field: 'spec.storageClassName',
    fixes: [
      {
        create: {
          apiVersion: 'storage.k8s.io/v1',
          kind: 'StorageClass',
          metadata: { name: 'standrad' },
          provisioner: 'disk.lab.drydock.dev',
          allowVolumeExpansion: true,
        },
      },
    ],
  });
});

it.each([
  ['main', true],
  ['helper', false],
])('a newline in the Secret of %s is a hint for the crash of main: %s', async (reader, isHint) => {
  const container = (name: string, command: readonly string[]): object => ({
    name,
    image: 'busybox',
    command,
    envFrom: name === reader ? [{ secretRef: { name: 'login' } }] : [],
  });
  const objects = [
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'login' }, stringData: { WORD: 'a\n' } },
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'two' },
      spec: { containers: [container('helper', ['sleep', '99']), container('main', ['false'])] },
    },
  ] as unknown as App['objects'];
  const crash = await withApp({ name: reader, urls: [], objects }, async (clinic) => {
    await clinic.lab.advance(8_000);
    return tell(await clinic.reason('crash'));
  });
  expect(crash?.includes('ends in a newline')).toBe(isHint);
});
