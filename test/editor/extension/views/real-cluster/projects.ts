import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { setFolderNamespace } from '../../../../../src/editor/extension/editing/documents/file-namespace.ts';
import { forwardToBrowser } from '../../../../../src/editor/extension/views/objects/forward-to-browser.ts';
import { createForwards } from '../../../../../src/editor/extension/views/objects/port-forward-menu.ts';
import { webPortsIn } from '../../../../../src/editor/extension/views/real-cluster/run-compose.ts';
import { platform } from '../../../../../src/platform/real/systems/index.ts';
import { apply } from '../../cluster/other-cluster/any-server.ts';
import type { Entry } from '../../cluster/other-cluster/home.ts';
import { needs } from '../../../../support/needs.ts';
import { deployment, openWindow, refOf } from './any-target.ts';
import { CancellationError, screen, Uri, workspace } from '../../../../support/fake-vscode.ts';
import { writeStubPrograms } from '../../../../support/stub-programs.ts';

const object = (kind: string, name: string, more: object = {}) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name },
  ...more,
});
const web = deployment('web', {
  image: 'me/shop',
  imagePullPolicy: 'Always',
  envFrom: [{ secretRef: { name: 'db' } }],
});
const shop = { Dockerfile: 'FROM tomcat', 'k8s/app.yaml': web, 'k8s/db/secret.yaml': object('Secret', 'db') };

/** Projects on the disk, with stubs for the user's programs and a second lab as the cluster. */
export function describeProjects(lab: Parameters<typeof openWindow>[0], admin: Entry): void {
  const { home } = lab;
  let count = 0;

  /** Opens a new folder called shop. Its context has a namespace of its own. */
  async function openProject(files: Record<string, string | object>, script = '', context = 'kind-study') {
    const namespace = `project-${++count}`;
    const window = await openWindow(lab, admin);
    home.setContexts({ [context]: { ...admin, namespace } });
    for (const [name, content] of Object.entries(files))
      home.write(`${namespace}/shop/${name}`, typeof content === 'string' ? content : JSON.stringify(content));
    const root = path.join(home.folder, namespace, 'shop');
    const bin = path.join(home.folder, namespace, 'bin');
    workspace.workspaceFolders = [{ uri: Uri.file(root) }];
    const folderOf = ({ fsPath }: Uri) => (fsPath.startsWith(root) ? workspace.workspaceFolders[0] : undefined);
    const spy = vi.spyOn(workspace, 'getWorkspaceFolder').mockImplementation(folderOf as never);
    onTestFinished(() => spy.mockRestore());
    vi.stubEnv('PATH', bin);
    vi.stubEnv('DOCKER_HOST', '');
    vi.stubEnv('DOCKER_CONTEXT', '');
    vi.stubEnv('DOCKER_CONFIG', path.join(root, '../docker'));
    onTestFinished(() => void vi.unstubAllEnvs());
    return {
      ...window,
      ...writeStubPrograms(bin, script),
      root,
      bin,
      runAt(name: string, picks = [context], agrees?: () => boolean | 'cancel') {
        screen.picks = picks;
        return window.run(Uri.file(path.join(root, name)), agrees);
      },
    };
  }

  describe('a project', needs(platform !== 'win32', '/bin/sh for its stubs'), () => {
    it('goes to Run with the cluster that the user picks', async () => {
      const { runAt, root, started, asked, calls } = await openProject(shop);
      await runAt('k8s/app.yaml');
      expect(started).toEqual([[path.join(root, 'k8s/app.yaml'), { context: 'kind-study' }]]);
      expect([asked, calls()]).toEqual([[], []]);
    });

    it('asks whether a folder means its manifests or its Compose file', async () => {
      const { runAt, started } = await openProject({ ...shop, 'compose.yaml': 'services: {}' });
      await runAt('.', ['shop/', 'kind-study']);
      expect([screen.lists[0], started.length]).toEqual([['shop/', 'compose.yaml'], 1]);
    });

    it.each([
      ['exit 1', 'Your Docker does not answer'],
      ['echo Docker Engine, as simulated by Drydock', 'uses the lab’s engine'],
    ])('starts no Compose file without a real Docker: %s', async (script, error) => {
      const { runAt, calls } = await openProject({ 'compose.yaml': 'services: {}' }, script);
      await expect(runAt('.', [])).rejects.toThrow(error);
      expect(calls()).toEqual([]);
    });

    it('refuses a second Compose file meanwhile, and ends Docker at Ctrl-C', async () => {
      const { runAt } = await openProject(
        { 'compose.yaml': 'services: {}' },
        '[ $1 = version ] || { echo pid $$; exec /bin/sleep 60; }',
      );
      const running = runAt('.', []);
      await expect.poll(() => screen.terminal, { timeout: 20_000 }).toMatch('pid');
      await expect(runAt('.', [])).rejects.toThrow('has not ended');
      screen.type('\x03');
      await expect(running).rejects.toThrow(CancellationError);
      const signalDocker = () => process.kill(Number(/pid (\d+)/.exec(screen.terminal)?.[1]), 0);
      await vi.waitFor(() => expect(signalDocker).toThrow('ESRCH'), 20_000);
    });

    it('hands a Compose file and its override to Docker, after a yes and without a cluster', async () => {
      const files = { 'compose.yaml': 'services: {}', 'compose.override.yaml': 'services: {}' };
      const { runAt, calls } = await openProject(files, 'echo "0.0.0.0:8080->80/tcp"');
      await runAt('compose.yaml', [], () => false);
      await runAt('.', []);
      const compose = 'docker|compose|--file=./compose.yaml|--file=./compose.override.yaml';
      expect(calls()).toEqual([`${compose}|up|--build|--detach`, `${compose}|ps|--all`]);
      expect(screen.messages).toEqual([expect.stringMatching(/^Your Docker has started compose\.yaml/)]);
    });

    it.each([
      ['과제', {}, true],
      ['과제-1', {}, false],
      ['과제', { '과제/compose.override.yaml': 'name: shop\nservices: {}' }, false],
      ['과제', { '과제/.env': 'COMPOSE_PROJECT_NAME=shop' }, false],
    ])('names a Compose project only if Compose finds no name: %s with %j', async (folder, more, isNamed) => {
      const { runAt, calls } = await openProject({ [`${folder}/compose.yaml`]: 'services: {}', ...more });
      await runAt(folder, []);
      expect(calls().map((call) => /\|--project-name=project-\w{8}\|/.test(call))).toEqual([isNamed, isNamed]);
    });

    it('leads to Docker’s installation instead of offering a run without Docker', async () => {
      const { runAt, root, asked } = await openProject({ 'compose.yaml': 'services: {}' });
      vi.stubEnv('PATH', root);
      await runAt('.', [], () => false);
      await runAt('.', []);
      expect(asked[0]).toMatch(/^A Compose file needs your real Docker.*restart VS Code/s);
      expect(screen.openedUrls.splice(0)).toEqual([expect.stringContaining('https://docs.docker.com/')]);
    });

    it('leaves out lessons, and runs no program for a folder that is not open or not trusted', async () => {
      const files = {
        'a.yaml': web,
        'course/b.yaml': deployment('b'),
        'course/Dockerfile': '',
        '../compose.yaml': 'services: {}',
      };
      const { runAt, root, started, calls } = await openProject(files);
      setFolderNamespace(path.join(root, 'course'), () => 'lesson');
      await expect(runAt('course')).rejects.toThrow('lesson stay in the lab');
      await expect(runAt('../compose.yaml')).rejects.toThrow('Open the folder');
      await runAt('.');
      workspace.isTrusted = false;
      await expect(runAt('.')).rejects.toThrow('In Restricted Mode');
      expect([started.length, calls()]).toEqual([1, []]);
    });
  });

  it('finds the web ports of Compose, also in ranges', () =>
    expect(webPortsIn('0.0.0.0:8080-8081->80-81/tcp, [::]:8080->80/tcp, :::4305-4306->3305-3306/tcp')).toEqual([
      8080, 8081, 4305,
    ]));

  it('opens an Ingress of another cluster through one forward, once its pod is ready', async () => {
    const { target } = await openWindow(lab, admin);
    const forwards = createForwards({ warn: () => undefined } as never);
    onTestFinished(() => forwards.dispose());
    const ports = [
      { name: 'metrics', port: 9000 },
      { name: 'web', port: 8000, targetPort: 'http' },
    ];
    const paths = [
      { path: '/index.html', pathType: 'Exact', backend: { service: { name: 'site', port: { name: 'web' } } } },
    ];
    const ingress = refOf('site', 'default', 'Ingress', 'networking.k8s.io/v1');
    await apply(target, object('Service', 'site', { spec: { selector: { app: 'site' }, ports } }));
    await apply(
      target,
      object('Ingress', 'site', { apiVersion: ingress.apiVersion, spec: { rules: [{ http: { paths } }] } }),
    );
    const opening = forwardToBrowser(forwards, target, ingress);
    const readinessProbe = { tcpSocket: { port: 80 }, periodSeconds: 1 };
    await apply(
      target,
      deployment('site', { image: 'nginx', ports: [{ name: 'http', containerPort: 80 }], readinessProbe }),
    );
    await opening;
    await forwardToBrowser(forwards, target, ingress);
    const [url = ''] = screen.openedUrls;
    expect(screen.openedUrls).toEqual([expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+\/index\.html$/), url]);
    expect(await (await fetch(url)).text()).toMatch('Welcome to nginx');
  });
}
