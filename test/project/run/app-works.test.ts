import { describe, it, vi } from 'vitest';
import { chart, deployment, documents, service, startRunLab } from './run-fixture.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 90_000 });
const createProject = await startRunLab();

const unprobed = (text: string): string => text.replace(/ +readinessProbe.*\n/, '');

describe.concurrent('a run', () => {
  it('names its placeholders each time', async ({ expect }) => {
    const { command } = createProject('stand-in', {
      'k8s/all.yaml': documents(deployment('api'), unprobed(deployment('db', 'mongo'))),
    });
    const told = /not all was seen to work\.\nDeployment db: This is only a placeholder: the lab cannot run MongoDB\./;
    expect(await command('k8s -n stand-in --yes')).toMatch(told);
    expect(await command('k8s -n stand-in')).toMatch(told);
  });

  it('says where a real node would treat its pods otherwise', async ({ expect }) => {
    const api = deployment('api').replace(/^( +)containers:/m, '$1hostPID: true\n$&');
    const { command } = createProject('differs', { 'k8s/all.yaml': api });
    expect(await command('k8s -n differs')).toMatch(/Deployment api: .*hostPID.*\n[\s\S]*The app is ready/);
  });

  it('ends for a name that a pod calls in vain while it is not ready', async ({ expect }) => {
    const script = 'until wget -T 1 -qO- http://cache; do sleep 1; done; touch /tmp/up; sleep 1000';
    const api = deployment('api', 'busybox', `command: [sh, -c, '${script}']`).replace('"true"', '"test -e /tmp/up"');
    const { run, write, why } = createProject('lookup', { 'k8s/all.yaml': api });
    const { end } = await run(['k8s'], [], { timeoutMs: 60_000 });
    expect(end).toMatch(/^not-ready at k8s\/all.yaml:15: This pod calls “cache”, but DNS cannot resolve that name/);
    expect(end).not.toContain('The wait has ended');

    // By now the probe has failed for long enough to be a problem too.
    await expect.poll(why, { timeout: 60_000, interval: 2000 }).toMatch(/not ready/);
    expect(await why()).toMatch(/Warning.*\n.*This pod calls “cache”/);

    write('k8s/cache.yaml', documents(deployment('cache'), service('cache')));
    expect((await run(['k8s'])).end).toBe('ready');
  });

  it('waits until a program without a probe listens, and tells of a port that stays closed', async ({ expect }) => {
    const { command, shell } = createProject('silent', {
      'api/Dockerfile': 'FROM nginx\nCOPY page /page\nCMD sleep 6; touch /tmp/late; nginx -g "daemon off;"\n',
      'api/page': 'one',
      'k8s/all.yaml': documents(
        unprobed(deployment('api', 'shop-api')),
        service('api').replace('{ port: 80 }', '{ name: a, port: 80 }, { name: b, port: 81 }'),
      ),
    });
    const output = await command('k8s -n silent');
    expect(output).toContain('All is applied, but not all was seen to work.');
    expect((await shell('kubectl -n silent exec deployment/api -- ls /tmp/late'.split(' '))).output).toBe(
      '/tmp/late\n',
    );
    expect(output).toContain('Waiting until the pod of Service api listens on port 80, 81');
    expect(output).toContain('Service api also sends requests to port 81, where its pod does not listen');
    expect(output).not.toContain('to port 80');
  });

  it('names the present version of a kind', async ({ expect }) => {
    const old = deployment('api').replace('apps/v1', 'apps/v1beta1');
    const { run } = createProject('old', { 'k8s/all.yaml': old, ...chart('shop', old) });
    for (const source of ['k8s', 'shop'])
      expect((await run([source])).end).toContain(
        'Kubernetes no longer has apps/v1beta1. Deployment is now in apps/v1.',
      );
  });

  it('asks for a context in place of one with only Dockerfiles, and remembers it', async ({ expect }) => {
    const { command, why, tool } = createProject('apart', {
      'docker/Dockerfile': 'FROM nginx\nADD . /app/\nRUN cat /app/needs.txt\n',
      'app/needs.txt': 'one',
      'docs/other.txt': 'one',
      'k8s/all.yaml': deployment('api', 'apart'),
    });
    await tool('kubectl create namespace apart');
    expect(await command('k8s -n apart')).toMatch(/again with:\n +--build-context apart=app: .*\[exit 2\]$/s);
    expect(await command('k8s -n apart --build-context nope=app')).toContain('No container has the image nope');
    expect(await command('k8s -n apart --build-context apart=nope')).toContain('nope is not a folder');
    expect(await command('k8s -n apart --build-context apart=docs')).toMatch(/Its build context is “docs”\..*exit 1/s);
    expect(await why()).toContain('needs.txt');

    expect(await command('k8s -n apart --build-context apart=app')).toMatch(/Dockerfile \.\/app\n.*\[exit 0\]$/s);
    expect(await why()).not.toContain('needs.txt');
    expect(await command('k8s -n apart')).toContain('Nothing has changed.');
  });
});
