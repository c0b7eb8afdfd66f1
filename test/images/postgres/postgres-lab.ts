import { join } from 'node:path';
import { copyPostgresFiles } from '../../../scripts/postgres-files.ts';
import type { World } from '../../../src/platform/index.ts';
import type { ContainerConfig } from '../../../src/nodes/containers/index.ts';
import { containerConfig, createLab, filesMount } from '../../nodes/containers/lab.ts';
import { afterAll, beforeAll, expect } from 'vitest';
import { buildParts } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Runs a PostgreSQL for the tests of one file. */
export function usePostgres(options: { readonly world?: World } = {}, changes: Partial<ContainerConfig> = {}) {
  const folder = temporaryFolder();
  const lab = createLab({
    ...options,
    processFiles: { preloadPath: join(folder, 'pod-preload.js'), rootFolder: join(folder, 'pods') },
  });
  const config = {
    image: 'postgres:16-alpine',
    environment: { POSTGRES_USER: 'app', POSTGRES_PASSWORD: 'secret', POSTGRES_DB: 'shop' },
    mounts: [
      { containerPath: '/var/lib/postgresql/data', sharedFolder: 'data', readOnly: false },
      filesMount('/docker-entrypoint-initdb.d', {
        '1.sql': "select $$create user postgres superuser password 'postgres'$$\\gexec",
        '2.sh': 'psql -U "$POSTGRES_USER" -d "$POSTGRES_DB" -c "create domain amount as int"',
      }),
    ],
    ...changes,
  };
  let server: Awaited<ReturnType<typeof lab.run>>;
  const sh = async (script: string) =>
    (await lab.exec(server.id, ['sh', '-c', `export PGUSER=app PGDATABASE=shop; exec 2>&1\n${script}`])).stdout;
  const ready = () => sh('until pg_isready -q; do sleep 0.05; done');

  beforeAll(async () => {
    await buildParts(['postgres/postgres-engine'], join(folder, 'postgres'));
    await copyPostgresFiles(join(folder, 'postgres'));
    server = await lab.run(config);
    await ready();
    expect(await lab.log(server.id)).toMatch(/ready to accept connections\n$/);
  });
  afterAll(() => lab.runtime.removePodSandbox(server.sandbox.id));

  let attempt = 0;
  const killAndStart = async () => {
    lab.containerOf(server.id).system.process(1)?.signal('KILL');
    server.id = await lab.runtime.createContainer(
      server.sandbox.id,
      containerConfig({ ...config, attempt: ++attempt }),
    );
    await lab.runtime.startContainer(server.id);
    await ready();
  };
  return { lab, sh, killAndStart, server: () => server };
}
