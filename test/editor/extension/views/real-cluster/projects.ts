import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { setFolderNamespace } from '../../../../../src/editor/extension/editing/documents/file-namespace.ts';
import { sendManifest, targetIn } from '../../../../../src/project/apply/send/send-manifest.ts';
import { forwardToBrowser } from '../../../../../src/editor/extension/views/objects/forward-to-browser.ts';
import { createForwards } from '../../../../../src/editor/extension/views/objects/port-forward-menu.ts';
import {
  findRealProgram,
  realEnvironment,
} from '../../../../../src/editor/extension/views/real-cluster/real-programs.ts';
import { webPortsIn } from '../../../../../src/editor/extension/views/real-cluster/run-compose.ts';
import type { Deployment } from '../../../../../src/kubernetes/api/index.ts';
import { platform } from '../../../../../src/platform/real/systems/index.ts';
import { apply } from '../../cluster/other-cluster/any-server.ts';
import type { Entry } from '../../cluster/other-cluster/home.ts';
import { needs } from '../../../../support/needs.ts';
import { buildParts } from '../../../../support/program.ts';
import { deployment, openWindow, refOf } from './any-target.ts';
import { CancellationError, screen, Uri, workspace } from '../../../../support/fake-vscode.ts';
import type { ApplyOptions } from '../../../../../src/editor/extension/editing/manifests/apply-tools.ts';
import { writeStubPrograms } from './stub-programs.ts';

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
const buildShop = 'docker|build|--tag=me/shop:TAG|--file=./Dockerfile|.';
/** A minikube and a k3d with two nodes, which list the image that they were given. */
const loadsAndLists = `loaded="\${0%/*}/loaded"
case "$*" in
  'image load'* | 'image import'*) echo "docker.io/$4" >"$loaded" ;;
  'image ls'*) read -r image <"$loaded"; echo "$image" ;;
  *role=server*) echo server-0 ;;
  *role=agent*) echo agent-0 ;;
  exec*) IFS=: read -r name tag <"$loaded"; echo 'IMAGE  TAG  IMAGE ID  SIZE'; echo "$name  $tag  9dab214fd72  1MB" ;;
esac`;
const podman = 'case "$*" in *.Platform*) exit 125 ;; version) echo "Client: Podman Engine" ;; esac';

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
    vi.stubEnv('PATH', bin);
    vi.stubEnv('DOCKER_HOST', '');
    vi.stubEnv('DOCKER_CONTEXT', '');
    vi.stubEnv('DOCKER_CONFIG', path.join(root, '../docker'));
    onTestFinished(() => void vi.unstubAllEnvs());
    const get = (name: string, kind?: string, version?: string) =>
      window.target.get(refOf(name, namespace, kind, version));
    return {
      ...window,
      ...writeStubPrograms(bin, script),
      root,
      bin,
      get,
      containerOf: async (name: string) => ((await get(name)) as Deployment).spec.template.spec?.containers[0],
      runAt(name: string, picks = [context], agrees?: () => boolean | 'cancel') {
        screen.picks = picks;
        return window.run(Uri.file(path.join(root, name)), agrees);
      },
    };
  }

  describe('a project', needs(platform !== 'win32', '/bin/sh for its stubs'), () => {
    it('is previewed once, built, loaded and applied, from one of its files', async () => {
      const { runAt, asked, calls, containerOf } = await openProject({
        ...shop,
        'k8s/db/mysql.yaml': deployment('db', { image: 'mysql:8' }),
        'k8s/db/secret.example.yaml': object('Secret', 'db'),
        'k8s/service.yaml': object('Service', 'web', { spec: { selector: { app: 'web' }, ports: [{ port: 80 }] } }),
        'notes/other.yaml': deployment('other'),
      });
      await runAt('k8s/app.yaml');
      expect(asked).toMatchInlineSnapshot(`
        [
          "kind-study: Apply k8s/?
        Missing namespaces will be created: project-1
        Your real Docker builds:
        • me/shop ← ./Dockerfile
        They reach the cluster with:
        • kind load docker-image --name=study IMAGE
        The pods get a new tag and imagePullPolicy: IfNotPresent. Your files stay as they are.
        Namespace project-1: Secret db · Service web · Deployment web, db
        Left out: k8s/db/secret.example.yaml: k8s/db/secret.yaml has Secret db too.
        The graph will show that cluster. Lessons and the Drydock terminal keep using the lab.
        This is not the lab. It changes the cluster kind-study at https://127.0.0.1:PORT.",
        ]
      `);
      expect(calls()).toEqual([buildShop, 'kind|load|docker-image|--name=study|me/shop:TAG']);
      const container = await containerOf('web');
      expect(container?.imagePullPolicy).toBe('IfNotPresent');
      expect(screen.terminal).toMatch(`--name=study ${container?.image}\x1b`);
      expect(screen.terminal.match(/^\S+(?= created)/gm)).toEqual([
        'namespace/project-1',
        'secret/db',
        'service/web',
        'deployment.apps/web',
        'deployment.apps/db',
      ]);
      expect(screen.messages).toEqual(['Applied to kind-study. The graph shows how the pods start.']);
    });

    const nodesOfK3d = (role: string) =>
      `docker|ps|--filter=label=k3d.cluster=--a b|--filter=label=k3d.role=${role}|--format={{.Names}}`;
    it.each([
      ['minikube', ['minikube|image|load|--profile=minikube|me/shop:TAG', 'minikube|image|ls|--profile=minikube']],
      [
        'k3d---a b',
        [
          'k3d|image|import|--cluster=--a b|me/shop:TAG',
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
      const { runAt, calls } = await openProject(shop, loadsAndLists, context);
      await runAt('Dockerfile');
      expect(calls()).toEqual([buildShop, ...loads]);
    });

    it.each([
      ['minikube', '[ "$2" = ls ] && echo docker.io/me/shop:latest', /^me\/shop:\S+ did not reach minikube\./],
      ['k3d-dev', `[ "$2" = agent-0 ] && exit\n${loadsAndLists}`, /^me\/shop:\S+ did not reach agent-0\./],
      ['k3d-dev', '', /runs no node of k3d-dev/],
      ['docker-desktop', podman, /is Podman, whose images Docker Desktop cannot see/],
    ])('applies nothing if %s lacks the image, though no program fails: %#', async (context, script, error) => {
      const { runAt, events } = await openProject(shop, `${script}\nexit 0`, context);
      await expect(runAt('.')).rejects.toThrow(error);
      expect(events).toEqual([]);
    });

    it('finds a loaded image at the start of a long list', async () => {
      const others = 'i=0; while [ $i -lt 3000 ]; do i=$((i + 1)); echo registry.example.com/team/other:$i; done';
      const { runAt, containerOf } = await openProject(
        shop,
        `${loadsAndLists}\n[ "$2" != ls ] || { ${others}; }`,
        'minikube',
      );
      await runAt('.');
      expect((await containerOf('web'))?.image).toMatch(/^me\/shop:.*drydock/);
    });

    it('gives Podman the name under which a node looks for the image', async () => {
      const { runAt, calls } = await openProject(shop, podman);
      await runAt('.');
      expect(calls()).toEqual([
        'docker|build|--tag=docker.io/me/shop:TAG|--file=./Dockerfile|.',
        'kind|load|docker-image|--name=study|docker.io/me/shop:TAG',
      ]);
    });

    it('replaces the pods and repeats the Job after a rebuild', async () => {
      const template = { spec: { ...web.spec.template.spec, restartPolicy: 'Never' } };
      const job = object('Job', 'migrate', { apiVersion: 'batch/v1', spec: { template } });
      const { runAt, asked, get, containerOf } = await openProject({ ...shop, 'k8s/job.yaml': job });
      await runAt('.');
      const before = await containerOf('web');
      await runAt('.');
      const after = await containerOf('web');
      expect(after?.image).not.toBe(before?.image);
      expect(asked[1]).toMatch('run again with the new image: Job migrate\n');
      expect(JSON.stringify(await get('migrate', 'Job', 'batch/v1'))).toContain(after?.image);
    });

    it('leaves another Job of the same name alone', async () => {
      const jobOf = (image: string) => {
        const template = { spec: { containers: [{ name: 'main', image }], restartPolicy: 'Never' } };
        return object('Job', 'migrate', { apiVersion: 'batch/v1', spec: { template } });
      };
      const { runAt, target, get } = await openProject({ ...shop, 'k8s/job.yaml': jobOf('me/shop') });
      await runAt('.');
      const { namespace = '' } = (await get('web')).metadata;
      const jobs = target.client.resource(await target.resourceOf(jobOf('')));
      await jobs.delete({ namespace, name: 'migrate' }, { propagationPolicy: 'Background' });
      const other = await jobs.create({ ...jobOf('busybox'), metadata: { namespace, name: 'migrate' } });
      await runAt('.').catch(() => undefined); // the API server refuses the new image
      expect((await get('migrate', 'Job', 'batch/v1')).metadata.uid).toBe(other.metadata.uid);
    });

    it('keeps its build at a later Apply, until the file names another tag', async () => {
      const { runAt, target, get, containerOf } = await openProject(shop);
      await runAt('.');
      const built = await containerOf('web');
      const { namespace } = (await get('web')).metadata;
      const resource = await target.resourceOf(web);
      await sendManifest(target, targetIn(target, resource, web as never, namespace), {});
      expect(await containerOf('web')).toEqual(built);
      await sendManifest(
        target,
        targetIn(target, resource, deployment('web', { image: 'me/shop:2' }) as never, namespace),
        {},
      );
      expect((await containerOf('web'))?.image).toBe('me/shop:2');
    });

    it('names a refusal in its one question, and builds and writes nothing after Cancel', async () => {
      const { runAt, get, asked } = await openProject({
        ...shop,
        'k8s/db/secret.yaml': object('Secret', 'db', { dta: {} }),
      });
      screen.terminal = '';
      await expect(runAt('.', undefined, () => 'cancel')).rejects.toThrow(CancellationError);
      expect(asked).toEqual([
        expect.stringMatching(/^kind-study: Secret db can’t be applied\..*"dta".*Docker builds/s),
      ]);
      expect(screen.terminal).toBe('');
      await expect(get('web')).rejects.toThrow('not found');
    });

    it('applies nothing after an object that fails although the plan has accepted it', async () => {
      const { runAt, tools, get } = await openProject(shop);
      const { apply } = tools.manifests;
      vi.spyOn(tools.manifests, 'apply').mockImplementation((session, files, options) => {
        const question: ApplyOptions['question'] = (plan) => {
          Object.assign(plan.steps[0]?.item.body ?? {}, { dta: {} });
          return options?.question?.(plan);
        };
        return apply(session, files, { ...options, question });
      });
      await expect(runAt('.')).rejects.toThrow(CancellationError);
      expect(screen.terminal).toMatch(/Secret\/db failed: .*"dta".*\r\nStopped\./);
      await expect(get('web')).rejects.toThrow('not found');
    });

    it('pairs images with Dockerfiles, asks about the rest, and keeps names as text', async () => {
      const images = ['--privileged', 'shop-api:1', 'front', 'odd', 'grafana/grafana'];
      const { runAt, calls } = await openProject({
        ...Object.fromEntries(images.map((image, at) => [`k8s/${at}.yaml`, deployment(`app${at}`, { image })])),
        'docker/Dockerfile.api': 'FROM maven\nCOPY pom.xml .',
        'pom.xml': '',
        'ui/Dockerfile': 'FROM nginx',
        'compose.yaml': 'services: { front: { build: ui } }',
        '-한 $(x); "y"/Dockerfile': 'FROM php',
      });
      await runAt('k8s', ['kind-study', './-한 $(x); "y"/Dockerfile']);
      expect(calls().slice(0, -3)).toEqual([
        'docker|build|--tag=shop-api:TAG|--file=./docker/Dockerfile.api|.',
        'docker|build|--tag=front:TAG|--file=./ui/Dockerfile|./ui',
        'docker|build|--tag=odd:TAG|--file=./-한 $(x); "y"/Dockerfile|./-한 $(x); "y"',
      ]);
    });

    it.each([
      ['exit 1', 'Your Docker does not answer', 0],
      ['echo Docker Engine, as simulated by Drydock', 'uses the lab’s engine', 0],
      ['[ $1 != build ]', 'docker build failed (1)', 1],
      ['[ $1 != load ]', 'kind load failed (1)', 2],
    ])('stops at the first failure, and stays in the lab: %s', async (script, error, callCount) => {
      const { runAt, calls, events, get } = await openProject(shop, script);
      await expect(runAt('.')).rejects.toThrow(error);
      expect([calls().length, events]).toEqual([callCount, []]);
      await expect(get('db', 'Secret', 'v1')).rejects.toThrow('not found');
    });

    it('refuses a second run meanwhile, and ends the build at Ctrl-C', async () => {
      const { runAt, calls } = await openProject(shop, '[ $1 = version ] || { echo pid $$; exec /bin/sleep 60; }');
      const running = runAt('.');
      await expect.poll(() => screen.terminal, { timeout: 20_000 }).toMatch('pid');
      await expect(runAt('.')).rejects.toThrow('has not ended');
      screen.type('\x03');
      await expect(running).rejects.toThrow(CancellationError);
      const signalBuild = () => process.kill(Number(/pid (\d+)/.exec(screen.terminal)?.[1]), 0);
      await vi.waitFor(() => expect(signalBuild).toThrow('ESRCH'), 20_000);
      expect(calls()).toEqual([buildShop]);
    });

    it('runs no program after a no, or for only one file', async () => {
      const { runAt, calls, asked, containerOf, get } = await openProject(shop);
      await expect(runAt('.', undefined, () => false)).rejects.toThrow(CancellationError);
      await runAt('k8s/app.yaml', undefined, () => asked.length === 3);
      expect([calls(), (await containerOf('web'))?.image]).toEqual([[], 'me/shop']);
      await expect(get('db', 'Secret', 'v1')).rejects.toThrow('not found');
    });

    it('keeps the lab’s docker and DOCKER_HOST from the programs', async () => {
      const { runAt, bin } = await openProject(shop, 'echo "[$DOCKER_HOST$DOCKER_CERT_PATH $PATH]"');
      vi.stubEnv('PATH', [path.resolve('media/terminal'), '.', bin].join(':'));
      vi.stubEnv('DOCKER_HOST', 'tcp://127.0.0.1:1');
      vi.stubEnv(
        'DOCKER_CERT_PATH',
        path.dirname(home.write('lab.docker/config.json', '{"auths":{"drydock.invalid":{}}}')),
      );
      await runAt('.');
      expect(screen.terminal.match(/^\[.*\]/gm)).toEqual(Array(3).fill(`[ ${bin}]`));
    });

    it('builds the overlay that the user picks, from a file of its base', async () => {
      await buildParts(['kubectl'], path.join(home.folder, 'dist'));
      const { runAt, calls, containerOf } = await openProject({
        Dockerfile: 'FROM tomcat',
        'base/app.yaml': web,
        'base/kustomization.yaml': 'resources: [app.yaml]',
        'dev/kustomization.yaml':
          'resources: [../base]\nnamePrefix: dev-\nsecretGenerator: [{ name: db, literals: [A=1] }]',
      });
      await runAt('base/app.yaml', ['./dev/kustomization.yaml', 'kind-study']);
      expect(calls()[0]).toBe(buildShop);
      expect((await containerOf('dev-web'))?.envFrom?.[0]?.secretRef?.name).toMatch(/^dev-db-\w{10}$/);
    });

    it('names a manifest with a mistake in its header, and no other YAML file', async () => {
      const { runAt, asked } = await openProject({
        ...shop,
        'k8s/a.yaml': 'apiversion: v1\nkind: Secret\nmetadata: { name: a }',
        'k8s/b.yaml': 'apiVersion: v1\nmetadata: { name: b }',
        'k8s/c.yaml': "'apiVersion': v1\n'kind': ConfigMap\n'metadata': { name: c }",
        'k8s/values.yaml': 'kind: small\npod:\n  metadata: {}',
      });
      await runAt('.');
      expect(asked[0]?.match(/(?<=Left out: )\S+/g)).toEqual(['k8s/a.yaml:', 'k8s/b.yaml:']);
      expect(asked[0]).toMatch('ConfigMap c');
    });

    it.each([
      ['COPY package*.json ./\nCOPY yarn.lock* ./\nCOPY . .', '.'],
      ['COPY ["package.json", "./"]', '.'],
      ['COPY\t--link \\\r\n  package.json\t.', '.'],
      ['COPY run.sh .\nCOPY package*.json ./', './docker'],
      ['COPY --from=build package.json .\nCOPY . .', './docker'],
    ])('finds the build context of %j', async (lines, context) => {
      const { runAt, calls } = await openProject({
        'k8s/app.yaml': web,
        'docker/Dockerfile.shop': `FROM node\n${lines}`,
        'docker/run.sh': '',
        'run.sh': '',
        'package.json': '',
      });
      await runAt('.');
      expect(calls()[0]?.split('|').at(-1)).toBe(context);
    });

    it('builds no public image, and names the fields of Compose that a build lacks', async () => {
      const { runAt, calls, asked } = await openProject({
        ...shop,
        'k8s/db.yaml': deployment('db', { image: 'mcr.microsoft.com/mssql/server' }),
        'server/Dockerfile': 'FROM node',
        'compose.yaml': 'services: { shop: { build: { context: ., target: dev, args: [A=1], ssh: [default] } } }',
      });
      await runAt('k8s');
      expect(calls().slice(0, -1)).toEqual([buildShop.replace(/\|\.$/, '|--target=dev|--build-arg=A=1|.')]);
      expect(asked[0]).toMatch('me/shop is built without these fields of the Compose file: build.ssh\n');
    });

    it('names Docker’s context, without control characters', async () => {
      const { runAt, asked } = await openProject({
        'a\nb/compose.yaml': 'services: {}',
        '../docker/config.json': { currentContext: 'far\naway' },
      });
      await runAt('.', [], () => false);
      vi.stubEnv('DOCKER_CONTEXT', 'office');
      await runAt('.', [], () => false);
      expect(asked[0]).toMatch(/^Run a b\/.*\ndocker context: far away\n/s);
      expect(asked[1]).toMatch('\nDOCKER_CONTEXT=office\n');
    });

    it('renders the kustomization above a folder of its parts', async () => {
      await buildParts(['kubectl'], path.join(home.folder, 'dist'));
      const { runAt, asked } = await openProject({
        'prod/kustomization.yaml': 'resources: [parts/app.yaml]\nnamePrefix: prod-',
        'prod/parts/app.yaml': web,
      });
      await runAt('prod/parts');
      expect(asked[0]).toMatch(': Deployment prod-web\n');
    });

    it.each([
      ['kustomization.yaml', 'namespace: staging\nresources:\n\t- base/app.yaml', 'line 3'],
      ['base/kustomization.yaml', 'namespace: staging\nresource:\n- app.yaml', 'unknown field "resource"'],
      ['base/kustomization.yaml', 'namespace: staging\nresources: app.yaml', 'resources'],
      ['dev/kustomization.yaml', 'namespace: staging\nresources: [../base/app.yaml', 'yaml: '],
    ])('names the mistake in %s, and offers no raw manifest: %j', async (file, text, cause) => {
      await buildParts(['kubectl'], path.join(home.folder, 'dist'));
      const { runAt, asked } = await openProject({ [file]: text, 'base/app.yaml': web });
      await expect(runAt('base/app.yaml')).rejects.toThrow(new RegExp(`^${file}: .*${cause}`));
      expect(asked).toEqual([]);
    });

    it('offers a manifest that a kustomization names only in a comment, and reads no large data file', async () => {
      const { runAt, asked, root } = await openProject({
        'kustomization.yaml': 'resources:\n- other.yaml # not app.yaml',
        'app.yaml': web,
        'train.json': '{}',
      });
      const isData = ({ fsPath }: Uri) => fsPath === path.join(root, 'train.json');
      const stat = vi.spyOn(workspace.fs, 'stat');
      stat.mockImplementation(async (uri?: Uri) => ({ size: uri && isData(uri) ? 51 * 2 ** 20 : 0 }));
      const readFile = vi.spyOn(workspace.fs, 'readFile');
      onTestFinished(() => void [stat, readFile].map((spy) => spy.mockRestore()));
      await runAt('app.yaml');
      expect(asked[0]).toMatch(': Deployment web\n');
      expect(readFile.mock.calls.filter(([uri]) => isData(uri))).toEqual([]);
    });

    it('ends the download of a remote base when the user cancels', async () => {
      await buildParts(['kubectl'], path.join(home.folder, 'dist'));
      const silent = createServer().listen(0, '127.0.0.1');
      onTestFinished(() => void silent.close());
      await once(silent, 'listening');
      const host = `127.0.0.1:${(silent.address() as AddressInfo).port}`;
      const resources = [`https://${host}/app.yaml`];
      const { runAt } = await openProject({ 'kustomization.yaml': { resources } });
      vi.stubEnv('DRYDOCK_DOWNLOADS', '');
      vi.stubEnv('DRYDOCK_GIT_HOSTS', host);
      const running = runAt('.');
      const [socket] = await Promise.race([once(silent, 'connection'), running.then(() => [])]);
      screen.cancelProgress();
      await Promise.all([expect(running).rejects.toThrow(CancellationError), once(socket.resume(), 'close')]);
    });

    it('downloads no remote base while downloads are off', async () => {
      await buildParts(['kubectl'], path.join(home.folder, 'dist'));
      const { server } = admin.cluster as { server: string };
      const { runAt } = await openProject({ 'kustomization.yaml': { resources: [`${server}/app.yaml`] } });
      vi.stubEnv('DRYDOCK_DOWNLOADS', 'off');
      await expect(runAt('.')).rejects.toThrow('Downloads are switched off');
    });

    it('renders a chart without its tests, and keeps a generated password', async () => {
      await buildParts(['release-worker'], path.join(home.folder, 'dist'));
      const { runAt, asked, calls, get } = await openProject({
        Dockerfile: 'FROM tomcat',
        'chart/Chart.yaml': 'apiVersion: v2\nname: store\nversion: 1.0.0',
        'chart/values.yaml': 'image: me/shop',
        'chart/templates/app.yaml': { ...deployment('web', { image: '{{ .Values.image }}' }) },
        'chart/templates/test.yaml': deployment('test', {}, { annotations: { 'helm.sh/hook': 'test' } }),
        'chart/templates/secret.yaml': `apiVersion: v1
kind: Secret
metadata: { name: {{ .Release.Name }} }
data:
  key: {{ lookup "v1" "Secret" .Release.Namespace "store" | dig "data" "key" (randAlpha 9 | b64enc) }}`,
      });
      await runAt('chart/templates/app.yaml');
      const secret = await get('store', 'Secret', 'v1');
      await runAt('.');
      expect(asked[0]).toMatch(': Secret store · Deployment web\n');
      expect([calls()[0], await get('store', 'Secret', 'v1')]).toEqual([buildShop, secret]);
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

    it('says what a Dockerfile alone lacks', async () => {
      const { runAt } = await openProject({ Dockerfile: 'FROM tomcat' });
      await expect(runAt('Dockerfile')).rejects.toThrow('Add a manifest or a Compose file');
    });

    it('leaves out lessons, and runs no program for a folder that is not open or not trusted', async () => {
      const files = {
        'a.yaml': web,
        'course/b.yaml': deployment('b'),
        'course/Dockerfile': '',
        '../compose.yaml': 'services: {}',
      };
      const { runAt, root, asked, calls } = await openProject(files);
      setFolderNamespace(path.join(root, 'course'), () => 'lesson');
      await expect(runAt('course')).rejects.toThrow('lesson stay in the lab');
      await expect(runAt('../compose.yaml')).rejects.toThrow('Open the folder');
      await runAt('.');
      workspace.isTrusted = false;
      await expect(runAt('.')).rejects.toThrow('In Restricted Mode');
      expect(asked).toEqual([expect.stringContaining(': Deployment web\n')]);
      expect(calls()).toEqual([]);
    });
  });

  it('finds the web ports of Compose, also in ranges', () =>
    expect(webPortsIn('0.0.0.0:8080-8081->80-81/tcp, [::]:8080->80/tcp, :::4305-4306->3305-3306/tcp')).toEqual([
      8080, 8081, 4305,
    ]));

  it('takes only an .exe from the Path of Windows, and keeps the user’s own DOCKER_HOST', () => {
    const ours = path.dirname(home.write('ours/drydock-edit', ''));
    const exe = home.write('Program Files/docker.exe', '');
    home.write('Program Files/kind.cmd', '');
    const environment = realEnvironment({ Path: `${ours};"${path.dirname(exe)}"`, Docker_Host: 'npipe:x' }, 'win32');
    expect(environment).toEqual({ PATH: path.dirname(exe), DOCKER_HOST: 'npipe:x' });
    expect(findRealProgram('docker', environment, 'win32')).toBe(exe);
    expect(() => findRealProgram('kind', environment, 'win32')).toThrow('The real kind.exe is not on your PATH');
  });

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
