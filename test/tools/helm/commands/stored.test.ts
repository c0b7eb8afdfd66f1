// @module-tag core
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { copyCharts, openHelmShell, testdata } from './play.ts';
import { firstTurns, releasesIn, saveLine, starterObjects } from './stored.ts';

// UPDATE=1 npm run test:long helm records these.
const recorded = (name: string) => readFileSync(path.join(testdata, name), 'utf8');

it('stores the same Secrets as Helm 4', async () => {
  const { run } = await openHelmShell(copyCharts());
  await run(firstTurns.join('\n'));
  expect(releasesIn(await run(saveLine))).toEqual(releasesIn(recorded('helm4.json')));
});

it.each([
  ['helm4.json', '', 'server-side'],
  ['helm3.json', '', 'client-side'],
  ['helm3.json', '--server-side=true', 'server-side'],
])('goes on with the release in %s %s', async (name, flag, method) => {
  const { run } = await openHelmShell(copyCharts());
  const state = 'kubectl get deployments,configmaps -o "jsonpath={..workingDir} {..colour} {.items[0].spec.replicas}"';
  const { items } = JSON.parse(recorded(name), (key, value) =>
    /^(uid|resourceVersion)$/.test(key) ? undefined : value,
  );
  // Only an update keeps the recorded owners of the fields.
  for (const verb of ['create', 'replace'])
    await run(`kubectl ${verb} -f - <<EOF\n${items.map((item: object) => JSON.stringify(item)).join('')}\nEOF`);
  expect(await run(`helm get values shop -o json\n${state}`)).toBe(
    '{"directory":"/tmp","replicas":0,"settings":{"colour":"blue","size":2}}\n/tmp blue 0\n',
  );
  expect(await run(`helm upgrade shop ./web --set replicas=1 ${flag}`)).toContain('REVISION: 3');
  expect(await run(state)).toBe('  1\n');
  expect(await run('helm get metadata shop')).toContain(`APPLY_METHOD: ${method} apply\n`);
  expect(await run(`helm rollback shop 2 ${flag}\n${state}`)).toBe(
    'Rollback was a success! Happy Helming!\n/tmp blue 0\n',
  );
});

it("has a starter chart with the same values and objects as Helm's", async () => {
  const { run } = await openHelmShell(copyCharts());
  expect(await starterObjects(run)).toEqual(JSON.parse(recorded('starter.json')));
});
