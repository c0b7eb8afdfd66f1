import { request } from 'node:https';
import { text } from 'node:stream/consumers';
import { createNodeMachine, toByteStream, UpgradeRefused } from '../../shared/index.ts';
import type { DockerMachine } from '../engine-client.ts';

/** kubectl's machine, and what only docker needs. */
export function createDockerMachine(): DockerMachine {
  return {
    ...createNodeMachine(),
    upgrade: (server, path, body) =>
      new Promise((resolve, reject) => {
        request(server.url + path, {
          method: 'POST',
          agent: false,
          ca: server.certificateAuthority,
          cert: server.clientCertificate,
          key: server.clientKey,
          headers: { connection: 'Upgrade', upgrade: 'tcp', 'content-type': 'application/json' },
        })
          .on('upgrade', (_answer, socket, firstBytes) => {
            socket.unshift(firstBytes);
            resolve(toByteStream(socket));
          })
          .on('response', (answer) => {
            text(answer).then((reason) => reject(new UpgradeRefused(answer.statusCode ?? 0, reason)), reject);
          })
          .on('error', reject)
          .end(body);
      }),
  };
}
