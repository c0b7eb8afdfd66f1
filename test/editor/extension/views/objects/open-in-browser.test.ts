// @module-tag mocks-vscode
import { afterAll, beforeEach, expect, it, vi } from 'vitest';
import { connectSession } from '../../../../../src/editor/extension/cluster/connection/session.ts';
import { openLabPage } from '../../../../../src/editor/extension/ui/open-lab-page.ts';
import { createObjectActions } from '../../../../../src/editor/extension/views/objects/object-actions.ts';
import { createForwards } from '../../../../../src/editor/extension/views/objects/port-forward-menu.ts';
import { env, screen } from '../../../../support/fake-vscode.ts';
import { apply } from '../../cluster/other-cluster/any-server.ts';
import { startLabServer } from '../../cluster/other-cluster/lab-server.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

const { home, host } = await startLabServer();
const session = await connectSession(home.write('lab-kubeconfig', host.kubeconfig), 30_000, () => undefined);
const forwards = createForwards({ warn: () => undefined } as never);
const actions = createObjectActions(undefined as never, undefined as never, forwards, '', async () => undefined);
afterAll(() => {
  forwards.dispose();
  session.dispose();
});
beforeEach(() => {
  Object.assign(screen, { openedUrls: [], tunnels: new Map() });
  env.remoteName = undefined;
});

const metadata = { name: 'hello', namespace: 'default', labels: { app: 'hello' } };
const backend = { service: { name: 'hello', port: { number: 80 } } };
const rules = [{ host: 'hello.example.com', http: { paths: [{ path: '/', pathType: 'Prefix', backend }] } }];
const container = { name: 'web', image: 'nginx', readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 } };
const service = { apiVersion: 'v1', kind: 'Service', spec: { selector: metadata.labels, ports: [{ port: 80 }] } };
const ingress = { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', spec: { rules } };
const pod = { apiVersion: 'v1', kind: 'Pod', spec: { containers: [container] } };
for (const object of [pod, service, ingress]) await apply(session, { ...object, metadata });

it.each([service, ingress])('opens a $kind that has no address on this computer', async ({ apiVersion, kind }) => {
  await actions.openInBrowser(session, { apiVersion, kind, name: 'hello', namespace: 'default' });
  expect(screen.openedUrls).toEqual([expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+\/$/)]);
  expect(await (await fetch(screen.openedUrls[0] ?? '')).text()).toMatch('Welcome to nginx');
});

it("leads a remote window's browser to the lab's port, also if the user's computer has that port taken", async () => {
  env.remoteName = 'ssh-remote';
  await openLabPage('http://localhost:30080/cart');
  expect([...screen.tunnels]).toEqual([[30_081, 30_080]]);
  expect(screen.openedUrls).toEqual(['http://localhost:30081/cart']);
});
