import { once } from 'node:events';
import { expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { startHttpServer } from '../../src/control-plane/apiserver/http/index.ts';
import { testCertificates, version, world } from '../control-plane/apiserver/http/harness.ts';
import { scene, sh, useScenes } from './pod-scene.ts';

useScenes();

/** The messages of a WebSocket to a subresource of a pod that has printed a line. */
async function messagesOf(subresource: string, protocol: string): Promise<readonly Buffer[]> {
  const { cluster, namespace, start } = await scene();
  await start({ command: sh('echo container is alive; sleep 1d') });
  const certificates = await testCertificates();
  const { apiServer, kubelets, network } = cluster.cluster;
  const server = await startHttpServer({ apiServer, world, port: 0, certificates, kubelets, dialer: network, version });
  const { admin, authority } = certificates;
  const url = `wss://127.0.0.1:${server.port}/api/v1/namespaces/${namespace}/pods/test/${subresource}`;
  const socket = new WebSocket(url, [protocol], {
    ca: authority.certificatePem,
    cert: admin.certificatePem,
    key: admin.keyPem,
  });
  const messages: Buffer[] = [];
  socket.on('message', (data: Buffer) => messages.push(data));
  await once(socket, 'close');
  await server.close();
  return messages;
}

it('[sig-node] Pods should support remote command execution over websockets [NodeConformance] [Conformance]', async () => {
  const messages = await messagesOf(
    'exec?stdout=1&stderr=1&command=echo&command=remote+execution+test',
    'channel.k8s.io',
  );
  expect(messages.filter(({ length }) => length > 1).map(String)).toEqual(['\x01remote execution test\n']);
});

it('[sig-node] Pods should support retrieving logs from the container over websockets [NodeConformance] [Conformance]', async () => {
  expect(String(Buffer.concat(await messagesOf('log', 'binary.k8s.io')))).toBe('container is alive\n');
});
