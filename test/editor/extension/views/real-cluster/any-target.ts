import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { stringify } from 'yaml';
import { Emitter, inEnglish } from '../../../../../src/base/index.ts';
import { connectSession } from '../../../../../src/editor/extension/cluster/connection/session.ts';
import { setFolderNamespace } from '../../../../../src/editor/extension/editing/documents/file-namespace.ts';
import { createManifestActions } from '../../../../../src/editor/extension/editing/manifests/manifest-actions.ts';
import { createChosenCluster } from '../../../../../src/editor/extension/cluster/other-cluster/chosen-cluster.ts';
import { runOnRealCluster } from '../../../../../src/editor/extension/views/real-cluster/run-on-real-cluster.ts';
import { answerQuestionsWith } from '../../../../../src/editor/extension/ui/ask.ts';
import { createTexts } from '../../../../../src/editor/extension/ui/read-only-texts.ts';
import { loadApiSchema } from '../../../../../src/editor/language/schema/api-schema.ts';
import { createLanguageWorkspace } from '../../../../../src/editor/language/workspace.ts';
import { trustRecordFile } from '../../../../../src/formats/index.ts';
import { type Deployment, type Pod, resourceRefs } from '../../../../../src/kubernetes/api/index.ts';
import { runHere } from '../../../../support/run-here.ts';
import { apply, configMap, open } from '../../cluster/other-cluster/any-server.ts';
import type { Entry } from '../../cluster/other-cluster/home.ts';
import type { startLabServer } from '../../cluster/other-cluster/lab-server.ts';
import { CancellationError, screen, workspace } from '../../../../support/fake-vscode.ts';

type Lab = Awaited<ReturnType<typeof startLabServer>>;

const parser = createLanguageWorkspace(loadApiSchema(), inEnglish);
const language = {
  manifests: async (text: string) => parser.contents(text, { isInChart: false, isForApply: true }),
  stringify: async (object: object) => stringify(object),
  explain: async (_: string, __: number, [problem]: readonly { readonly message: string }[]) => [
    { range: { start: { line: 0 } }, message: problem?.message },
  ],
  clusterChanged: () => undefined,
};

export function deployment(name: string, container: object = {}, metadata: object = {}) {
  const labels = { app: name };
  const containers = [{ name: 'main', image: 'tomcat:10', ...container }];
  const template = {
    metadata: { labels, annotations: { 'lab.drydock.dev/strict-init': 'true' } },
    spec: { containers },
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, ...metadata },
    spec: { selector: { matchLabels: labels }, template },
  };
}
export const refOf = (name: string, namespace = 'default', kind = 'Deployment', apiVersion = 'apps/v1') => ({
  apiVersion,
  kind,
  namespace,
  name,
});

function writeFile(name: string, ...objects: readonly object[]): string {
  screen.files.set(
    `/${name}`,
    objects.map((object) => stringify(object, { aliasDuplicateObjects: false })).join('---\n'),
  );
  return `file:/${name}`;
}

/** A window on the lab, whose user has the target as the context kind-study. */
export async function openWindow({ home, host }: Lab, admin: Entry) {
  Object.assign(screen, { files: new Map(), picks: ['kind-study'], lists: [], messages: [] });
  vi.stubEnv('KUBECONFIG', home.setContexts({ 'kind-study': admin }));
  vi.stubEnv('MINIKUBE_HOME', home.folder);
  const kubeconfig = home.write('lab-kubeconfig', host.kubeconfig);
  const lab = await connectSession(kubeconfig, 30_000, () => undefined);
  const cluster = { state: 'running', session: lab, onDidChange: new Emitter().event };
  const chosen = createChosenCluster(cluster as never, { warn: () => undefined } as never);
  const events: string[] = [];
  chosen.onDidChange(() => events.push(`chose ${chosen.other?.choice.context}`));
  const texts = createTexts({} as never);
  const problems = { clear: () => undefined, report: async () => [] };
  const manifests = createManifestActions(
    {
      language,
      problems,
      refused: { add: () => undefined, remove: () => undefined, removeOfFile: () => undefined },
      warnOfOutage: () => false,
    } as never,
    texts,
  );
  const started: unknown[] = [];
  const tools = {
    chosen,
    cluster,
    language,
    manifests,
    run: async ({ fsPath }: { fsPath: string }, more: object) => void started.push([fsPath, more]),
    texts,
    report: (work: () => Promise<void>) => work(),
    ready: async () => lab,
    graph: { show: () => events.push('graph') },
  };
  onTestFinished(() => {
    chosen.dispose();
    lab.dispose();
    answerQuestionsWith(undefined);
    workspace.isTrusted = true;
    workspace.workspaceFolders = [];
  });
  const asked: string[] = [];
  return {
    lab,
    chosen,
    tools,
    events,
    started,
    asked,
    target: (await open({ home, admin }, 'kind-study')).session,
    run(subject: unknown, agrees: () => boolean | 'cancel' = () => true) {
      answerQuestionsWith(({ message, detail, choices }) => {
        asked.push(`${message}\n${detail}`.replaceAll('\n\n', '\n').replace(/:\d{4,}/g, ':PORT'));
        const answer = agrees();
        return answer === 'cancel' ? undefined : choices[answer ? 0 : 1];
      });
      return runOnRealCluster(tools as never, subject);
    },
    async type(line: string) {
      const env = {
        HOME: home.folder,
        KUBECONFIG: kubeconfig,
        DRYDOCK_KUBECONFIG: kubeconfig,
        DRYDOCK_LAB: home.folder,
      };
      const { exitCode, output } = await runHere(line.split(' '), { cwd: path.dirname(kubeconfig), env });
      expect(exitCode, output).toBe(0);
    },
  };
}

/** What must hold with every API server as the real cluster. The test file mocks vscode with fake-vscode.ts. */
export function describeAnyTarget(labServer: Lab, admin: Entry): void {
  const { home } = labServer;
  const start = () => openWindow(labServer, admin);

  describe('Run on a Real Cluster', () => {
    it('asks once, creates the namespace, and applies the whole file without what belongs to the lab', async () => {
      const { target, chosen, run, asked, events } = await start();
      const kubeconfig = home.read('.kube/config');
      const container = { envFrom: [{ secretRef: { name: 'db' } }, { configMapRef: { name: 'page' } }] };
      const fault = { apiVersion: 'lab.drydock.dev/v1alpha1', kind: 'Fault', metadata: { name: 'slow' } };
      const file = writeFile(
        'shop.yaml',
        deployment('shop', container, { namespace: 'store', annotations: { team: 'a' } }),
        { ...configMap('page'), metadata: { name: 'page', namespace: 'store' } },
        fault,
      );
      await run(file);
      expect(asked).toEqual([
        expect.stringMatching(
          /^kind-study: There is no namespace store\..*Deployment shop.*ConfigMap page.*This is not the lab/s,
        ),
      ]);
      const applied = await target.get(refOf('shop', 'store'));
      expect(applied.metadata.annotations?.['team']).toBe('a');
      expect(JSON.stringify(applied)).not.toContain('drydock');
      expect([events.slice(-2), screen.messages, home.read('.kube/config')]).toEqual([
        ['chose kind-study', 'graph'],
        [],
        kubeconfig,
      ]);
      await chosen.session?.client.resource(resourceRefs.ConfigMap).delete({ namespace: 'store', name: 'page' });
      expect(asked[1]).toMatch('kind-study: Delete configmaps/page?');
    });

    it('changes nothing after a no, and goes back to the lab', async () => {
      const { target, run, asked, events } = await start();
      const before = await apply(target, configMap('kept'));
      const file = writeFile(
        'no.yaml',
        { ...configMap('kept'), data: {} },
        deployment('unwanted', {}, { namespace: 'never' }),
      );
      await expect(run(file, () => false)).rejects.toThrow(CancellationError);
      expect(asked[0]).toMatch('ConfigMap kept');
      expect(await target.get(refOf('kept', 'default', 'ConfigMap', 'v1'))).toEqual(before);
      await expect(target.get(refOf('never', '', 'Namespace', 'v1'))).rejects.toThrow('not found');
      expect(events.at(-1)).toBe('chose undefined');
    });

    it('refuses an object of a Helm release', async () => {
      const { target, run, asked, events } = await start();
      const annotations = { 'meta.helm.sh/release-name': 'web', 'meta.helm.sh/release-namespace': 'default' };
      const labels = { 'app.kubernetes.io/managed-by': 'Helm' };
      const owned = configMap('owned');
      const before = await apply(target, { ...owned, metadata: { ...owned.metadata, annotations, labels } });
      await expect(run(writeFile('owned.yaml', deployment('beside'), { ...owned, data: {} }))).rejects.toThrow(
        'ConfigMap owned belongs to the Helm release web in kind-study',
      );
      expect(await target.get(refOf('owned', 'default', 'ConfigMap', 'v1'))).toEqual(before);
      await expect(target.get(refOf('beside'))).rejects.toThrow('not found');
      expect([asked, events.at(-1)]).toEqual([[], 'chose undefined']);
    });

    it('logs in to no cluster before one is picked', async () => {
      const { run, asked, events } = await start();
      home.setContexts({ 'kind-study': { ...admin, user: home.pluginUser } });
      screen.picks = [];
      await run(writeFile('a.yaml', deployment('a')));
      expect([screen.lists, home.pluginRuns(), asked, events]).toEqual([[['kind-study']], 0, [], []]);
    });

    it('applies a saved live object, its namespace first, with the original in place of a placeholder', async () => {
      const { target, run, asked } = await start();
      const saved = deployment(
        'saved',
        { image: 'lab.drydock.dev/placeholder/kong:3' },
        { namespace: 'late', resourceVersion: '7', uid: 'x' },
      );
      await run(writeFile('saved.yaml', saved, { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'late' } }));
      expect(asked[0]).not.toMatch('Missing');
      const { spec } = (await target.get(refOf('saved', 'late'))) as Deployment;
      expect(spec.template.spec?.containers[0]?.image).toBe('kong:3');
    });

    it('copies a workload and its Service if the file has another image', async () => {
      const { target, run, type, asked } = await start();
      writeFile('old.yaml', deployment('typed', { image: 'nginx' }));
      await type('kubectl create deployment typed --image=tomcat:10');
      await type('kubectl expose deployment typed --port=80 --type=NodePort');
      await run(refOf('typed'));
      expect(asked[0]).toMatch(/Apply 2 objects\?\nDeployment typed .*\nService typed /);
      const { metadata } = await target.get(refOf('typed', 'default', 'Service', 'v1'));
      expect(Object.values(metadata.annotations ?? {}).join()).toMatch(/^(?!.*(clusterIP|nodePort)).*"NodePort"/);
    });

    it.each([
      ['v1', 'Pod', 'run bare'],
      ['batch/v1', 'Job', 'create job bare'],
      ['batch/v1', 'CronJob', 'create cronjob bare --schedule=@yearly'],
    ])('copies a %s %s that came from no file, also twice', async (apiVersion, kind, command) => {
      const { lab, target, run, type } = await start();
      const ref = refOf('bare', 'default', kind, apiVersion);
      await type(`kubectl ${command} --image=tomcat:10`);
      if (kind === 'Pod') await expect.poll(async () => ((await lab.get(ref)) as Pod).spec.nodeName).toBeDefined();
      screen.picks.push('kind-study');
      await run(ref);
      await run(ref);
      const sent = Object.values((await target.get(ref)).metadata.annotations ?? {}).join();
      expect(sent).toMatch(/^(?!.*(nodeName|kube-api-access|uid)).*tomcat:10/);
    });

    it('puts a pod into a new namespace, whose service account comes a moment later', async () => {
      const { target, run } = await start();
      const { spec } = deployment('first').spec.template;
      await run(
        writeFile('pod.yaml', { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'first', namespace: 'fresh' }, spec }),
      );
      expect((await target.get(refOf('first', 'fresh', 'Pod', 'v1'))).kind).toBe('Pod');
    });

    it('lets the user pick among several files', async () => {
      const { lab, run, asked } = await start();
      for (const name of ['a.yaml', 'b.yaml']) writeFile(name, deployment('twice'));
      await apply(lab, deployment('twice'));
      screen.picks.unshift('b.yaml');
      await run(refOf('twice'));
      expect([screen.lists[0], asked[0]?.split('\n')[0]]).toEqual([
        ['a.yaml', 'b.yaml'],
        'kind-study: Apply Deployment twice?',
      ]);
    });

    it('shows the page without a local cluster, whose link continues with the same file', async () => {
      const { run, asked } = await start();
      home.setContexts({ '<tunnel>': admin });
      await run(writeFile('page.yaml', deployment('page')));
      expect(screen.page.html).toMatch('Not recognized as local: &#60;tunnel&#62;.');
      const [subject] = JSON.parse(decodeURIComponent(/runOnRealCluster\?([^"]*)/.exec(screen.page.html)?.[1] ?? ''));
      await run(subject);
      expect(screen.messages).toEqual(['There is still no local cluster in your kubeconfig.']);
      home.setContexts({ 'kind-study': admin });
      await run(subject);
      expect([asked[0]?.split('\n')[0], screen.page.html]).toEqual(['kind-study: Apply Deployment page?', '']);
    });

    it('sends nothing from a broken file, a lesson or an untrusted folder', async () => {
      const { lab, run, asked } = await start();
      screen.files.set('/broken.yaml', `${stringify(configMap('broken'))}x: [`);
      await expect(run('file:/broken.yaml')).rejects.toThrow('broken.yaml: ');
      setFolderNamespace('/lesson', () => 'lesson');
      await expect(run(writeFile('lesson/a.yaml', deployment('a')))).rejects.toThrow('lesson stay in the lab');
      await apply(lab, deployment('foreign'));
      const record = path.join(path.dirname(lab.kubeconfigPath), trustRecordFile);
      writeFileSync(record, JSON.stringify({ held: [{ name: 'f', path: '/downloads', objects: [] }], trusted: [] }));
      await expect(run(refOf('foreign'))).rejects.toThrow('objects from an untrusted folder');
      rmSync(record);
      workspace.isTrusted = false;
      await expect(run(writeFile('a.yaml', deployment('a')))).rejects.toThrow('In Restricted Mode');
      expect([asked, screen.lists]).toEqual([[], []]);
    });
  });
}
