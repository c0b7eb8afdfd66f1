import { expect, it } from 'vitest';
import { chart, configMap, documents, job, startRunLab } from './run-fixture.ts';

const createProject = await startRunLab();
const maps = [configMap('edited', '{{ .Values.word }}'), configMap('same'), configMap('deleted')];
const mapsAmong = (writes: readonly string[]) => writes.filter((line) => /configmaps\/\w+$/.test(line)).sort();

it.concurrent('writes only the objects of a chart that differ from the lab', async () => {
  const { run, write, tool } = createProject('few-writes', chart('shop', documents(...maps), 'word: one'));
  await run(['shop']);
  await tool('kubectl delete configmap deleted');
  write('shop/values.yaml', 'word: two');
  expect(mapsAmong((await run(['shop'])).writes)).toEqual(['PATCH configmaps/deleted', 'PATCH configmaps/edited']);
  expect(await tool('kubectl get configmap deleted edited same -o jsonpath={..value}')).toBe('one two one');
});

it.concurrent('writes all objects of a chart with a hook, which may have changed them', async () => {
  const hook = job('hook', 'true', { metadata: ', annotations: { helm.sh/hook: pre-upgrade }' });
  const { run, write } = createProject('all-writes', chart('shop', documents(...maps, hook), 'word: one'));
  await run(['shop']);
  write('shop/values.yaml', 'word: two');
  expect(mapsAmong((await run(['shop'])).writes)).toContain('PATCH configmaps/same');
});

it.concurrent.each([
  ['as a part of an address', 'url', 'printf "postgres://app:%s@db" .Values.word', 'Mango01', 'Peach02'],
  ['hashed', 'hashed', 'sha256sum .Values.word', 'Mango01', 'Peach02'],
  ['as a short word that stands elsewhere too', 'short', '.Values.word', 'big', 'v1'],
])('does not show a changed value that goes into a Secret %s', async (_, name, expression, before, after) => {
  const secret = `apiVersion: v1\nkind: Secret\nmetadata: { name: db }\ndata: { a: {{ ${expression} | b64enc }} }\n`;
  const { command, write } = createProject(`masked-${name}`, {
    ...chart('shop', documents(secret, configMap('sizes', '{{ .Values.size }}'))),
    'my.yaml': `word: ${before}\nsize: large`,
  });
  await command(`shop -n masked-${name} -f my.yaml`);
  write('my.yaml', `word: ${after}\nsize: small`);
  const printed = await command(`shop -n masked-${name} -f my.yaml --yes`);
  expect(printed).toContain('word: *** becomes ***');
  expect(printed).toContain('size: "large" becomes "small"');
});
