import { describe, expect, it } from 'vitest';
import { encodeText } from '../../src/base/index.ts';
import { packMessage } from '../../src/images/postgres/client/postgres-messages.ts';
import { usePostgres } from '../images/postgres/postgres-lab.ts';
import { Volume } from '../../src/linux/kernel/files/volume.ts';

const { lab, sh, server, killAndStart } = usePostgres();

describe('postgres', () => {
  it('still works after many errors', async () => {
    expect(await sh('yes "select 1/0;" | head -2000 | psql 2>&1 | uniq -c')).toBe('   2000 ERROR:  division by zero\n');
  });

  it("counts the voting app's votes, in another database", async () => {
    const environment = {
      REDIS_HOST: (await lab.run({ image: 'redis' })).sandbox.ip,
      POSTGRES_HOST: server().sandbox.ip,
    };
    const run = async (part: string) =>
      (await lab.run({ image: `dockersamples/examplevotingapp_${part}`, environment })).sandbox;
    const [vote, worker, result] = [await run('vote'), await run('worker'), await run('result')];
    await sh(`until wget -qO- --post-data vote=b ${vote.ip}; do sleep 0.05; done`);
    await expect
      .poll(() => sh(`wget -qO- ${result.ip} | grep h1`), { timeout: 30_000 })
      .toBe('<h1>Cats 0, Dogs 1</h1>\n');
    await lab.runtime.removePodSandbox(worker.id);
  });

  it('keeps every commit on its volume when it is killed, and stops in order', async () => {
    await sh('psql postgres -c "create table kept as select generate_series(1, 5000) n"');
    await killAndStart();
    expect(await sh('psql postgres -tAc "select sum(n) from kept"')).toBe('12502500\n');
    await lab.runtime.stopContainer(server().id, 30_000);
    expect(await lab.exit(server().id)).toBe(0);
  });

  it('stops although a client does not read a large answer in its transaction', async () => {
    await killAndStart();
    const { system } = lab.containerOf(server().id);
    const { reader, writer } = await system.network.connect('127.0.0.1', 5432);
    const login = encodeText('\0\0\0\0\0\x03\0\0user\0app\0database\0shop\0\0');
    login[3] = login.length;
    await writer.write(login);
    await writer.write(packMessage('Q', "begin; select repeat('x', 8000000)"));
    for (let bytes = 0; bytes < 10_000;) bytes += (await reader.read())?.length ?? Infinity;
    await lab.runtime.stopContainer(server().id, 10_000);
    expect(await lab.exit(server().id)).toBe(0);
  });
});

it('postgres refuses a parameter that it does not know', async () => {
  const { id } = await lab.run({
    image: 'postgres',
    args: ['-c', 'work_mem=4MB', '-c', 'max_conections=5'],
    environment: { POSTGRES_PASSWORD: 'x' },
  });
  expect(await lab.exit(id)).toBe(1);
  expect(await lab.log(id)).toMatch(/FATAL: {2}unrecognized configuration parameter "max_conections"\n$/);
});

it('postgres:18 opens the data that its earlier image wrote as root at the old path', async () => {
  const data = '/var/lib/postgresql/data';
  const config = { image: 'postgres:18', mounts: [{ containerPath: data, volume: new Volume(), readOnly: false }] };
  const ask = async (sql: string, command: readonly string[]) => {
    const { id, sandbox } = await lab.run({ ...config, command });
    const script = `until pg_isready -q; do sleep 0.5; done; psql -U postgres -tAc '${sql}'`;
    const { stdout } = await lab.exec(id, ['sh', '-c', script]);
    await lab.runtime.removePodSandbox(sandbox.id);
    return stdout;
  };
  const asEarlierImage = `unset PG_MAJOR; export PGDATA=${data} POSTGRES_PASSWORD=x; exec postgres`;
  expect(await ask('create table kept as select 7', ['sh', '-c', asEarlierImage])).toBe('SELECT 1\n');
  expect(await ask('table kept', [])).toBe('7\n');
  config.mounts[0]!.containerPath = '/var/lib/postgresql'; // as the log and the editor advise
  expect(await ask('table kept', [])).toBe('7\n');
});
