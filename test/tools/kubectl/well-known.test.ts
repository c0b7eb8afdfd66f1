import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { wellKnown } from '../../../src/tools/kubectl/server/built-in-resources.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { startInvocationServer } from './invocation-server.ts';
import { playOurs } from './play-invocation.ts';

it('the built-in list of common resources agrees with the discovery of the server', async () => {
  const server = await startInvocationServer();
  const folder = temporaryFolder();
  try {
    writeFileSync(path.join(folder, 'kubeconfig'), server.kubeconfig, { mode: 0o600 });
    const place = { folder, environment: { KUBECONFIG: path.join(folder, 'kubeconfig') } };
    const { output } = await playOurs('kubectl api-resources --no-headers', place);
    const told = output
      .trim()
      .split('\n')
      .map((line) => line.split(/ {2,}/));
    const known = told.flatMap((cells) => {
      const [resource = ''] = cells;
      const mapping = wellKnown(resource);
      if (mapping === undefined) return [];
      const apiVersion = mapping.group === '' ? mapping.version : `${mapping.group}/${mapping.version}`;
      // events.k8s.io has events, too; the core group's come first.
      if (!cells.includes(apiVersion)) return [];
      const names = mapping.shortNames.length === 0 ? [] : [mapping.shortNames.join(',')];
      expect([mapping.resource, ...names, apiVersion, String(mapping.namespaced), mapping.kind]).toEqual(cells);
      return [resource];
    });
    expect(known).toHaveLength(18);
  } finally {
    await server.close();
  }
});

// test/long/wrong-kinds.test.ts compares all kinds with the real kubectl.
it('finds a kind only in its own group, and in lower case as the real kubectl does', async () => {
  const server = await startInvocationServer();
  onTestFinished(() => server.close());
  const folder = temporaryFolder();
  writeFileSync(path.join(folder, 'kubeconfig'), server.kubeconfig, { mode: 0o600 });
  const run = async (command: string, document: object) => {
    writeFileSync(path.join(folder, 'a.yaml'), JSON.stringify(document));
    const environment = { KUBECONFIG: path.join(folder, 'kubeconfig') };
    const { output, errors } = await playOurs(`kubectl ${command} -f a.yaml`, { folder, environment });
    return output + errors;
  };
  const objectOf = (apiVersion: string, kind: string) => ({ apiVersion, kind, metadata: { name: 'a' } });

  for (const kind of ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob'])
    expect(await run('apply --dry-run=client', objectOf('v1', kind))).toBe(
      `error: resource mapping not found for name: "a" namespace: "" from "a.yaml": no matches for kind "${kind}" in version "v1"\nensure CRDs are installed first\n`,
    );
  const items = [objectOf('v1', 'Job'), objectOf('v1', 'ConfigMap')];
  expect(await run('apply', { apiVersion: 'v1', kind: 'List', items })).toBe(
    'configmap/a created\nunable to recognize no matches for kind "Job" in version "v1"\n',
  );
  expect(await run('apply', objectOf('apps/v1/', 'Deployment'))).toContain('unexpected GroupVersion string: apps/v1/;');
  expect(await run('create', objectOf('v1', 'secret'))).toContain(
    'secret in version "v1" cannot be handled as a Secret',
  );
  expect(await run('apply --force', objectOf('v1', 'configmap'))).toContain('precondition failed');
});
