import { createPrivateKey, generateKeyPairSync, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import * as http from 'node:http';
import * as http2 from 'node:http2';
import * as https from 'node:https';
import * as net from 'node:net';
import * as tls from 'node:tls';
import { onTestFinished } from 'vitest';
import * as ourHttp from '../../../src/platform/browser/node/http.ts';
import * as ourHttp2 from '../../../src/platform/browser/node/http2.ts';
import * as ourHttps from '../../../src/platform/browser/node/https.ts';
import * as ourNet from '../../../src/platform/browser/node/net.ts';
import * as ourTls from '../../../src/platform/browser/node/tls.ts';
import { writeCertificate } from '../../../src/platform/real/certificates.ts';

const node = { name: 'Node.js', net, tls, http, https, http2 };
const ours = { name: 'ours', net: ourNet, tls: ourTls, http: ourHttp, https: ourHttps, http2: ourHttp2 };

/** Node.js' modules of the network, and the browser's. */
export const networks = [node, ours as unknown as typeof node];

export const host = '127.0.0.1';

/** Listens until the test ends, and returns the port. */
export async function listen(server: net.Server): Promise<number> {
  const sockets: net.Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket));
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  await once(server.listen(0, host), 'listening');
  return (server.address() as net.AddressInfo).port;
}

/** The code of the next error. */
export async function errorCode(emitter: NodeJS.EventEmitter): Promise<string> {
  return (await once(emitter, 'error'))[0].code;
}

/** All that a stream still brings. Unlike `for await`, it leaves the stream open for writing. */
export async function readAll(stream: NodeJS.ReadableStream): Promise<string> {
  let text = '';
  stream.on('data', (chunk) => (text += chunk));
  await once(stream.resume(), 'end');
  return text;
}

interface Identity {
  readonly cert: string;
  readonly key: string;
}

/** A certificate with a name of at most 100 bytes, which is also its host's. Without an issuer, it signs itself. */
export function identity(name: string, { issuer = undefined as Identity | undefined, isAuthority = false, days = 1 }) {
  const { privateKey } = generateKeyPairSync('ed25519');
  const der = (tag: number, ...parts: Buffer[]) =>
    Buffer.concat([Buffer.of(tag, Buffer.concat(parts).length), ...parts]);
  const signer = issuer && new X509Certificate(issuer.cert);
  const commonName = Buffer.from(signer?.subject.slice('CN='.length) ?? '');
  const issuerName = der(0x30, der(0x31, der(0x30, Buffer.from('0603550403', 'hex'), der(0x0c, commonName))));
  const cert = writeCertificate({
    key: privateKey,
    subject: [['CN', name]],
    hosts: [name],
    addresses: [[127, 0, 0, 1]],
    fromMs: Date.now() - 2 * 86_400_000,
    untilMs: Date.now() + days * 86_400_000,
    isAuthority,
    ...(signer && { issuer: { raw: signer.raw, name: issuerName, key: createPrivateKey(issuer.key) } }),
  });
  return { cert, key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString() };
}
