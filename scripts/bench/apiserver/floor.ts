// The server to compare with: a bare HTTPS server of Node.js with HTTP/2. It answers every request with the same bytes,
// as many as the JSON of a pod has.
import { mkdtempSync } from 'node:fs';
import { createSecureServer, type ServerHttp2Stream } from 'node:http2';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createCertificates } from '../../../src/control-plane/apiserver/http/index.ts';
import { createRealWorld } from '../../../src/platform/real/index.ts';

const certificates = await createCertificates(createRealWorld(mkdtempSync(path.join(tmpdir(), 'drydock-bench-'))));
const answer = Buffer.from(JSON.stringify({ text: 'x'.repeat(1400) }));
const server = createSecureServer({
  key: certificates.server.keyPem,
  cert: certificates.server.certificatePem,
  ca: certificates.authority.certificatePem,
  requestCert: true,
  rejectUnauthorized: false,
});
server.on('stream', (stream: ServerHttp2Stream) => {
  stream.on('error', () => undefined);
  stream.resume();
  stream.respond({ ':status': 200, 'content-type': 'application/json', 'content-length': String(answer.length) });
  stream.end(answer);
});
process.on('message', () => process.send?.(process.cpuUsage()));
process.on('disconnect', () => process.exit(0));
server.listen(0, '127.0.0.1', () => {
  const address = server.address();
  process.send?.({
    port: typeof address === 'object' ? address?.port : 0,
    ca: certificates.authority.certificatePem,
    cert: certificates.admin.certificatePem,
    key: certificates.admin.keyPem,
  });
});
