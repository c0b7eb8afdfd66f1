import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import type { RequestListener } from 'node:http';
import path from 'node:path';
import { onTestFinished } from 'vitest';
import { newTestCertificate, startTestServer } from '../../../control-plane/apiserver/http/outbound/tls-server.ts';
import { createRepository } from './repository.ts';

/** Serves a new repository as /shop.git on loopback, with the real git. `other` gets all other requests. */
export async function startGitServer(other: RequestListener = (_, response) => response.writeHead(401).end()) {
  const repository = createRepository();
  const certificate = await newTestCertificate(['localhost', 'git.test'], ['127.0.0.1']);
  const requests: string[] = [];
  const server = await startTestServer(certificate, (request, response) => {
    requests.push(`${request.method} ${request.url}`);
    if (!request.url?.startsWith('/shop.git/')) return other(request, response);
    const isList = request.method === 'GET';
    response.setHeader('content-type', `application/x-git-upload-pack-${isList ? 'advertisement' : 'result'}`);
    if (isList) response.write('001e# service=git-upload-pack\n0000');
    const git = spawn('git', [
      'upload-pack',
      '--stateless-rpc',
      ...(isList ? ['--advertise-refs'] : []),
      repository.folder,
    ]);
    request.pipe(git.stdin).on('error', () => undefined);
    git.stdout.pipe(response).on('close', () => git.kill());
  });
  onTestFinished(server.close);
  const authorityFile = path.join(repository.folder, '.git', 'server.pem');
  writeFileSync(authorityFile, certificate.certificatePem);
  const host = `127.0.0.1:${server.port}`;
  /** The variables with which a lab may call this server. */
  const network = { DRYDOCK_GIT_HOSTS: host, NODE_EXTRA_CA_CERTS: authorityFile };
  return { ...repository, ...server, host, url: `https://${host}/shop.git`, requests, network };
}
