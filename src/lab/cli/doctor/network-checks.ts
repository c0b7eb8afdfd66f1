import {
  type ByteDuplex,
  codeOf,
  createDeferred,
  decodeText,
  encodeText,
  message,
  type Message,
} from '../../../base/index.ts';
import type { Sockets, Tls } from '../../../platform/index.ts';
import { createRealWorld } from '../../../platform/real/index.ts';
import type { Check } from './finding.ts';

/** Shakes hands over the loopback, with a certificate on each side, as kubectl and the API server do. */
export const tlsCheck: Check = {
  title: 'TLS',
  async run({ scratchFolder }) {
    const { sockets, tls } = createRealWorld(scratchFolder);
    const [server, client] = await Promise.all([makeIdentity(tls, 'localhost'), makeIdentity(tls, 'client')]);
    const protocols = ['h2'];
    return withConnection(sockets, async (near, far) => {
      const [ofClient, ofServer] = await Promise.all([
        tls.connect(near, { identity: client, authoritiesPem: server.certificatePem, protocols }),
        tls.accept(far, () => ({ identity: server, authoritiesPem: client.certificatePem, protocols })),
      ]);
      const distrust = ofClient.distrust ?? ofServer.distrust;
      if (distrust !== undefined)
        return {
          status: 'failed',
          detail: message(
            'a new certificate is refused ({0}). An antivirus program may be inspecting connections',
            distrust,
          ),
        };
      await sendThrough(ofClient, ofServer);
      const agreed = `${ofClient.version}, ${ofClient.cipher}, ${ofClient.protocol}`;
      return { status: 'ok', detail: agreed };
    });
  },
};

/** Connects to a port of its own, and finds out whether an Ingress would get the ports 80 and 443. */
export const portsCheck: Check = {
  title: message('Ports'),
  async run({ scratchFolder }) {
    const { sockets } = createRealWorld(scratchFolder);
    await withConnection(sockets, sendThrough);
    const [http, https] = await Promise.all([tryPort(sockets, 80), tryPort(sockets, 443)]);
    const states = message('127.0.0.1 works; 80 is {0}, 443 is {1}', http, https);
    if (http === free && https === free) return { status: 'ok', detail: states };
    return {
      status: 'note',
      detail: message("{0}. An Ingress takes other ports if the lab can't have these", states),
    };
  },
};

const free = message('free');

async function tryPort(sockets: Sockets, port: number): Promise<Message> {
  try {
    (await sockets.listen(port, () => undefined)).dispose();
    return free;
  } catch (error) {
    return codeOf(error) === 'EADDRINUSE' ? message('in use') : message('refused by the system');
  }
}

async function makeIdentity(tls: Tls, name: string) {
  const keyPem = await tls.makeKey();
  const certificatePem = tls.makeCertificate({ keyPem, subject: [['CN', name]], alternativeNames: [name], days: 1 });
  return { keyPem, certificatePem };
}

/** Calls `use` with both ends of a TCP connection on the loopback. */
async function withConnection<T>(sockets: Sockets, use: (near: ByteDuplex, far: ByteDuplex) => Promise<T>): Promise<T> {
  const accepted = createDeferred<ByteDuplex>();
  const listener = await sockets.listen(0, (connection) => accepted.resolve(connection));
  try {
    return await use(await sockets.connect(listener.port), await accepted.promise);
  } finally {
    listener.dispose();
  }
}

async function sendThrough(from: ByteDuplex, to: ByteDuplex): Promise<void> {
  await from.writer.write(encodeText('!'));
  const received = await to.reader.read();
  if (received === undefined || decodeText(received) !== '!') throw new Error('the connection loses data');
}
