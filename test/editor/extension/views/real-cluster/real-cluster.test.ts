// @module-tag mocks-vscode
import { describe, expect, it, vi } from 'vitest';
import { Emitter } from '../../../../../src/base/index.ts';
import { realClusterLink } from '../../../../../src/editor/extension/views/real-cluster/image-lenses.ts';
import { findLocalClusters } from '../../../../../src/project/clusters/computer/local-clusters.ts';
import { setupGuide } from '../../../../../src/editor/extension/views/real-cluster/setup-guide.ts';
import { tellOfLabTerminal } from '../../../../../src/editor/extension/views/status-bar/cluster-notices.ts';
import { startLabServer } from '../../cluster/other-cluster/lab-server.ts';
import { describeAnyTarget } from './any-target.ts';
import { screen, Uri } from '../../../../support/fake-vscode.ts';
import { describeProjects } from './projects.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

const lab = await startLabServer();
const { home } = lab;

const { admin } = await startLabServer();
describeAnyTarget(lab, admin);
describeProjects(lab, admin);

describe('a context is local', () => {
  async function toolOf(name: string, host: string, more: object = {}) {
    home.setContexts({ [name]: { cluster: { server: `https://${host}`, ...more }, user: {} } });
    return (await findLocalClusters(home.options, 'https://127.0.0.1:7000')).clusters[0]?.tool;
  }

  it.each([
    ['docker-desktop', 'kubernetes.docker.internal:6443', 'Docker Desktop'],
    ['kind-kind', '[::1]:40000', 'kind'],
    ['k3d-dev', '0.0.0.0:40000', 'k3d'],
    ['rancher-desktop', '127.0.0.1:6443', 'Rancher Desktop'],
    ['orbstack', '127.0.0.1:26443', 'OrbStack'],
    ['colima', '127.0.0.1:6443', 'Colima'],
    ['colima-study', '192.168.64.2:50599', 'Colima'],
    ['colima', '192.168.0.20:6443', undefined],
    ['minikube', '192.168.49.2:8443', 'minikube'],
    ['minikube', '192.168.0.20:8443', undefined],
    ['kind-kind', '192.168.49.2:6443', undefined],
    ['docker-desktop', '127.0.0.1.example.com', undefined],
    ['kind-kind', 'localhost@example.com', undefined],
    ['kind-kind', '', undefined],
    ['production', '127.0.0.1:6443', undefined],
    ['drydock', '127.0.0.1:7001', undefined],
    ['kind-lab', 'localhost:7000', undefined],
  ])('by its name and its server: %s at %s is %s', async (name, host, tool) =>
    expect(await toolOf(name, host)).toBe(tool),
  );

  it('unless it is behind a proxy', async () =>
    expect(await toolOf('kind-kind', '127.0.0.1:6443', { 'proxy-url': 'http://127.0.0.1:1' })).toBeUndefined());

  it.each([
    ['hyperv', '172.20.1.5', 'minikube'],
    ['hyperv', '172.20.1.6', undefined],
    ['ssh', '172.20.1.5', undefined],
  ])('if minikube runs it here: the driver %s at %s is %s', async (Driver, host, tool) => {
    home.write('.minikube/profiles/study/config.json', JSON.stringify({ Driver, Nodes: [{ IP: '172.20.1.5' }] }));
    expect(await toolOf('study', host)).toBe(tool);
  });
});

it.each([
  ['Pod', '  - image: "docker.io/library/tomcat:10"', 1],
  ['Job', 'containers: [{image: nginx}, {image: kong:3}]', 1],
  ['Pod', '    image: lab.drydock.dev/placeholder/nats', 1],
  ['Pod', '    image: mysql:8', 1],
  ['Pod', '    image: ngnix', 0],
  ['Pod', '    image: nginx # image: tomcat', 0],
  ['ConfigMap', '    image: maven', 0],
])('puts a lens only on an image that the lab cannot run: %s %s', (kind, text, count) => {
  const document = { uri: Uri.file('/a.yaml'), lineCount: 1, lineAt: () => ({ text }) };
  const reason = { fixes: [{ kind: 'realCluster', image: 'kong:3' }] };
  const link = realClusterLink(document as never, kind, { first: 0, last: 1 }, reason as never);
  expect(link === undefined ? 0 : 1).toBe(count);
});

it.each([
  ['win32', 'x64', /^(?!.*(sudo|brew)).*Windows.*Create cluster.*winget/],
  ['darwin', 'arm64', /^(?!.*(wsl|usermod)).*macOS.*brew/],
  ['linux', 'x64', /^(?!.*(wsl|brew)).*Linux.*minikube-linux-amd64/],
])('has setup steps for %s on %s', (platform, arch, steps) =>
  expect(JSON.stringify(setupGuide(platform, arch))).toMatch(steps),
);

it('warns once that kubectl in the Drydock terminal does not use the chosen cluster', () => {
  screen.messages = [];
  const chosen: { other?: object } = {};
  const commands = new Emitter<string>();
  tellOfLabTerminal(chosen as never, commands.event);
  commands.fire('kubectl get pods');
  chosen.other = { choice: { context: 'minikube' } };
  commands.fire('ls -l');
  expect(screen.messages).toEqual([]);
  for (const command of ['kubectl get pods', 'helm list']) commands.fire(command);
  expect(screen.messages).toEqual([expect.stringMatching(/^This terminal uses the lab, not minikube\./)]);
});
