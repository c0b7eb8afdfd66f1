import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { addRuntime } from '../../scripts/lesson/runtimes.ts';
import { copyPostgresFiles } from '../../scripts/postgres-files.ts';
import { createProcesses } from '../../src/platform/real/processes.ts';
import { system } from '../../src/platform/real/systems/index.ts';
import { realElectron, type StandInOptions, writeStandIn } from '../electron/stand-in.ts';
import { needsPosix } from '../support/needs.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { buildParts, buildProgram } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const program = await buildProgram();
const programs = path.dirname(program.cliPath);
await buildParts(['doctor'], programs);
await addRuntime(program, 'python');

/** In a real Electron, this depends on the version of its Node.js. */
const needsAddons = !realElectron || (await createProcesses(system, realElectron).confinement()) === 'allow-addons';
const confinement = needsAddons
  ? '[note] Confinement: works only with --allow-addons: programs in pods are kept from your files, but Node.js would let them load native code'
  : "[ok] Confinement: Node.js' permission model works";

/** A home folder with Electron, and `drydock` on it. Only the stand-in can have a broken permission model. */
async function computerWith(options: StandInOptions = {}) {
  const home = temporaryFolder('drydock 김철수 kim-');
  const standIn = await writeStandIn(path.join(home, 'code'), options);
  const code = options.permissionModel === undefined ? (realElectron ?? standIn) : standIn;
  const lab = path.join(home, 'lab');
  const env = {
    PATH: process.env['PATH'],
    HOME: home,
    ELECTRON_RUN_AS_NODE: '1',
    DRYDOCK_DOWNLOADS: 'off',
    DRYDOCK_KUBECONFIG: path.join(home, 'kubeconfig'),
    DRYDOCK_LAB: lab,
  };
  const run = (args: readonly string[], more: NodeJS.ProcessEnv = {}) =>
    new Promise<{ readonly output: string; readonly exitCode: unknown }>((resolve) => {
      execFile(code, ['--', program.cliPath, ...args], { env: { ...env, ...more } }, (error, output, errors) =>
        resolve({ output: output + errors, exitCode: error?.code ?? 0 }),
      );
    });
  const drydock = async (line: string, ...more: readonly string[]) => (await run([...line.split(' '), ...more])).output;
  const up = async () => {
    const cluster = await spawnLab({ ...program, executable: code }, home, ['--data-dir', lab, '--nodes', '1']);
    onTestFinished(async () => void (await cluster.stop()));
    return cluster;
  };
  return { home, lab, run, drydock, up };
}

const patiently = { timeout: 60_000, interval: 500 };

describe('Drydock on Electron', needsPosix, () => {
  it("explains BoringSSL's error for a server without TLS", async () => {
    const { drydock } = await computerWith();
    const server = createServer().listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
    expect(await drydock(`kubectl --server ${url} --token a get --raw /`)).toBe(
      'Unable to connect to the server: http: server gave HTTP response to HTTPS client\n',
    );
    expect(await drydock(`up --memory --etcd-servers ${url}`)).toBe(
      `etcd can't be reached: ${url}: wrong version number (if it has no TLS, use http://)\n`,
    );
  });

  it("runs PostgreSQL and a container's kubectl, and logs once if that needs --allow-addons", async () => {
    await buildParts(['postgres/postgres-engine'], path.join(programs, 'postgres'));
    await copyPostgresFiles(path.join(programs, 'postgres'));
    const { drydock, up } = await computerWith();
    const cluster = await up();
    await drydock('kubectl run db --image=postgres --env=POSTGRES_PASSWORD=a');
    await drydock('kubectl run kubia --image=luksa/kubia');
    await expect
      .poll(() => drydock('kubectl exec db -- psql -U postgres -Atc', 'select 6 * 7'), patiently)
      .toBe('42\n');
    expect(await drydock('kubectl logs kubia')).toBe('Kubia server starting...\n');
    await drydock('kubectl run tools --image=bitnami/kubectl --command -- kubectl version --client');
    await expect.poll(() => drydock('kubectl logs tools'), patiently).toMatch(/^Client Version: /);
    expect(cluster.log().match(/confined less than usual/g) ?? []).toHaveLength(needsAddons ? 1 : 0);
  });

  /** The lines of the checks, without what differs from run to run. */
  const findings = (report: string) =>
    (report.split('\n\n')[1] ?? report)
      .replace(/TLS_\w+/, 'CIPHER')
      .replace(/[\d.]+ (ms|GiB)/g, 'N $1')
      .replace(/^\[.*?\] (Ports|포트): .*/m, '$1');

  it('reports on the computer without a lab, and leaves nothing behind', async () => {
    const { home, run } = await computerWith();
    const temporary = path.join(home, 'tmp');
    await mkdir(temporary);
    const { output, exitCode } = await run(['doctor'], { TMPDIR: temporary, https_proxy: 'http://kim:secret@a.test' });
    expect(findings(output)).toBe(`[ok] Child process: answers after N ms
${confinement}
[ok] TLS: TLSv1.3, CIPHER, h2
Ports
[ok] Disk: a flush takes N ms, N GiB are free
[ok] WebAssembly: runs, with the memory for PostgreSQL
[ok] Python: pip and Flask are bundled
[ok] Terminal: the lab's shell and kubectl work`);
    expect(output).toContain('Proxy variables: HTTPS_PROXY\n');
    expect(output).not.toMatch(/kim|secret|김철수/);
    expect(exitCode).toBe(0);
    expect(await readdir(temporary)).toEqual([]);
    expect((await readdir(home)).filter((name) => name !== '.cache')).toEqual(['code', 'tmp']);
  });

  it("reports a failure in the system's language, without the path", async () => {
    const { home, run } = await computerWith({ permissionModel: 'ignored' });
    const file = path.join(home, 'a file');
    await writeFile(file, '');
    const { output, exitCode } = await run(['doctor', '--data-dir', file], { LANG: 'ko_KR.UTF-8' });
    expect(findings(output)).toBe(`[정상] 자식 프로세스: N ms 만에 응답합니다
[참고] 격리: 격리되지 않습니다. 파드의 프로그램이 내 파일에 접근할 수 있으므로 신뢰하는 프로그램만 실행하세요
[정상] TLS: TLSv1.3, CIPHER, h2
포트
[실패] 디스크: ENOTDIR: not a directory, mkdtemp <path>
[정상] WebAssembly: 실행되며 PostgreSQL에 필요한 메모리도 확보됩니다
[정상] Python: pip과 Flask가 들어 있습니다
[정상] 터미널: 실습 환경의 셸과 kubectl이 동작합니다`);
    expect(exitCode).toBe(1);
  });
});
