import path from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { platform } from '../../../src/platform/real/systems/index.ts';
import { findRealProgram, realEnvironment } from '../../../src/project/clusters/computer/index.ts';
import { needs } from '../../support/needs.ts';
import { buildProgram } from '../../support/program.ts';
import { listsBuilds, usesLab } from '../../support/stub-programs.ts';
import { deployment, documents, service } from '../run/run-fixture.ts';
import { cronJob, startLocalCluster } from './local-fixture.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 90_000 });
const { createProject, home, kubeconfig } = await startLocalCluster();

type Project = ReturnType<typeof createProject>;

const shop = { Dockerfile: 'FROM tomcat\nCOPY page /page\n', page: 'one', 'k8s/all.yaml': cronJob('web', 'me/shop') };
const build = 'docker|build|--tag=me/shop:TAG|--file=./Dockerfile|.';
const load = 'kind|load|docker-image|--name=study|me/shop:TAG';
const imageOf = 'kubectl get cronjob web -o jsonpath={..image}';
/** A minikube and a k3d with two nodes, which list the image that they were given. */
const loadsAndLists = `${listsBuilds}
loaded="\${0%/*}/loaded"
case "$*" in
  'image load'* | 'image import'*) echo "docker.io/$4" >"$loaded" ;;
  'image ls'*) read -r image <"$loaded"; echo "$image" ;;
  *role=server*) echo server-0 ;;
  *role=agent*) echo agent-0 ;;
  exec*) IFS=: read -r name tag <"$loaded"; echo 'IMAGE  TAG  IMAGE ID  SIZE'; echo "$name  $tag  9dab214fd72  1MB" ;;
esac`;
const podman = '[ "$1" != version ] || echo "Client: Podman Engine"';

describe('the user’s Docker', needs(platform !== 'win32', '/bin/sh for its stubs'), () => {
  it('builds only what has changed, and the run waits for the app', async () => {
    const { type, calls, edit, namespace } = createProject(
      {
        Dockerfile: 'FROM nginx\nCOPY page /usr/share/nginx/html/index.html\n',
        page: 'one',
        'k8s/all.yaml': documents(deployment('web', 'me/shop'), service('web')),
      },
      { script: usesLab((await buildProgram()).cliPath, home.folder, kubeconfig) },
    );
    const first = await type();
    expect(first).toContain(`$ kubectl rollout status deployment/web -n ${namespace} --context kind-study\n`);
    expect(first).toMatch(
      /The app is ready\.\n.*port-forward service\/web 8080:80 -n local-\d+ --context kind-study\n\[exit 0\]$/,
    );
    expect(await type()).toMatch(/^Nothing has changed\..*\[exit 0\]$/s);
    expect(calls()).toEqual([build, load]);

    edit('Dockerfile', 'FROM nginx\n', 'FROM nginx\nCMD echo Error: no luck; exit 1\n');
    expect(await type()).toMatch(/Deployment web has not become ready\..*Error: no luck.*\[exit 1\]$/s);
    expect(calls()).toEqual([build, load, build, load]);
  });

  it('keeps the name of an image that a build has not changed, and goes back to an earlier build', async () => {
    const { type, calls, write, tool } = createProject(shop);
    await type();
    const first = await tool(imageOf);
    write('README.md', 'not copied');
    expect(await type()).toContain(`The image has not changed, so it keeps the name ${first}`);
    write('page', 'two');
    await type();
    expect(await tool(imageOf)).not.toBe(first);
    write('page', 'one');
    await type();
    expect([await tool(imageOf), calls().filter((call) => call === build).length]).toEqual([first, 3]);
    expect(calls().join()).not.toMatch(/\|(rmi|rm|prune)\b/);
  });

  it.each([
    [
      'a file has changed during the build',
      `${listsBuilds}\n[ "$1" != build ] || echo late >late`,
      (p: Project) => p.remove('late'),
    ],
    ['Docker has lost the build', listsBuilds, (p: Project) => p.home.write('bin/built', '')],
    [
      'its base image has changed',
      listsBuilds,
      (p: Project) => p.home.write('bin/built', `${p.home.read('bin/built')}tomcat:latest sha256:new\n`),
    ],
  ])('builds again if %s', async (_, script, change) => {
    const project = createProject(shop, { script });
    await project.type();
    change(project);
    await project.type();
    expect(project.calls().filter((call) => call === build)).toHaveLength(2);
  });

  const nodesOfK3d = (role: string) =>
    `docker|ps|--filter=label=k3d.cluster=dev|--filter=label=k3d.role=${role}|--format={{.Names}}`;
  it.each([
    ['minikube', ['minikube|image|load|--profile=minikube|me/shop:TAG', 'minikube|image|ls|--profile=minikube']],
    [
      'k3d-dev',
      [
        'k3d|image|import|--cluster=dev|me/shop:TAG',
        nodesOfK3d('server'),
        nodesOfK3d('agent'),
        'docker|exec|server-0|crictl|images',
        'docker|exec|agent-0|crictl|images',
      ],
    ],
    ['docker-desktop', []],
    ['orbstack', []],
    ['colima', []],
  ])('reaches %s', async (context, loads) => {
    const { type, calls } = createProject(shop, { script: loadsAndLists, context });
    expect(await type()).toMatch(/\[exit 0\]$/);
    expect(calls()).toEqual([build, ...loads]);
  });

  it('finds a loaded image at the start of a long list', async () => {
    const others = 'i=0; while [ $i -lt 3000 ]; do i=$((i + 1)); echo registry.example.com/team/other:$i; done';
    const { type } = createProject(shop, {
      script: `${loadsAndLists}\n[ "$2" != ls ] || { ${others}; }`,
      context: 'minikube',
    });
    expect(await type()).toMatch(/\[exit 0\]$/);
  });

  it.each([
    ['kind-study', 'exit 1', /Your Docker does not answer/],
    ['kind-study', 'echo Docker Engine, as simulated by Drydock', /uses the lab’s engine/],
    [
      'kind-study',
      '[ $1 != build ] || { echo Dockerfile:2 >&2; echo ERROR: no page >&2; exit 1; }',
      /ERROR: no page.*Location: Dockerfile:2/s,
    ],
    ['kind-study', '[ $1 != load ] || exit 1', /kind load failed \(1\)/],
    ['minikube', '[ "$2" = ls ] && echo docker.io/me/shop:latest', /me\/shop:\S+ did not reach minikube\./],
    ['k3d-dev', `[ "$2" = agent-0 ] && exit\n${loadsAndLists}`, /me\/shop:\S+ did not reach agent-0\./],
    ['k3d-dev', '', /runs no node of k3d-dev/],
    ['docker-desktop', podman, /is Podman, whose images Docker Desktop cannot see/],
  ])('writes nothing if an image does not reach %s: %#', async (context, script, error) => {
    const { type, tool, namespace } = createProject(shop, { script: `${script}\nexit 0`, context });
    expect(await type()).toMatch(error);
    expect(await tool(`kubectl get namespace ${namespace}`)).toContain('not found');
  });

  it('gives Podman the name under which a node looks for the image', async () => {
    const { type, calls } = createProject(shop, { script: podman });
    await type();
    expect(calls()).toEqual([build, load].map((call) => call.replace('me/shop', 'docker.io/me/shop')));
  });

  it('keeps the name of a folder as text', async () => {
    const folder = '-한 $(x); "y"';
    const { run, calls, root } = createProject({
      [`${folder}/Dockerfile`]: 'FROM php',
      'k8s/all.yaml': cronJob('web', 'odd'),
    });
    await run(['--context'], { images: [{ image: 'odd', dockerfile: path.join(root, folder, 'Dockerfile') }] });
    expect(calls()[0]).toBe(`docker|build|--tag=odd:TAG|--file=./${folder}/Dockerfile|./${folder}`);
  });

  it('ends its build when the user cancels', async () => {
    const { run, home: own } = createProject(shop, {
      script: '[ $1 != build ] || { echo $$ >"${0%/*}/pid"; exec /bin/sleep 60; }',
    });
    const stopping = new AbortController();
    const running = run(['--context'], {}, stopping.signal);
    const pid = Number(
      await vi.waitFor(() => /\d+(?=\n)/.exec(own.read('bin/pid'))?.[0] ?? expect.unreachable(), 60_000),
    );
    stopping.abort();
    expect((await running).end).toBe('cancelled');
    await vi.waitFor(() => expect(() => process.kill(pid, 0)).toThrow('ESRCH'), 20_000);
  });

  it('gets nothing that leads to the lab', async () => {
    const {
      type,
      environment,
      bin,
      home: own,
    } = createProject(shop, { script: 'echo "[$DOCKER_HOST$DOCKER_CERT_PATH$KUBECONFIG $PATH]"' });
    Object.assign(environment, {
      PATH: [path.resolve('media/terminal'), '.', bin].join(':'),
      KUBECONFIG: kubeconfig,
      DOCKER_HOST: 'tcp://127.0.0.1:1',
      DOCKER_CERT_PATH: path.dirname(own.write('lab.docker/config.json', '{"auths":{"drydock.invalid":{}}}')),
    });
    expect((await type()).match(/^\[.* .*\/.*\]/gm)).toEqual([`[ ${bin}]`, `[ ${bin}]`]);
  });
});

it('takes only an .exe from the Path of Windows, and keeps the user’s own DOCKER_HOST', () => {
  const ours = path.dirname(home.write('ours/drydock-edit', ''));
  const exe = home.write('Program Files/docker.exe', '');
  home.write('Program Files/kind.cmd', '');
  const environment = realEnvironment({ Path: `${ours};"${path.dirname(exe)}"`, Docker_Host: 'npipe:x' }, 'win32');
  expect(environment).toEqual({ PATH: path.dirname(exe), DOCKER_HOST: 'npipe:x' });
  expect(findRealProgram('docker', environment, 'win32')).toBe(exe);
  expect(() => findRealProgram('kind', environment, 'win32')).toThrow('The real kind.exe is not on your PATH');
});
