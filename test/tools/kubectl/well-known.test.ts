import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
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
