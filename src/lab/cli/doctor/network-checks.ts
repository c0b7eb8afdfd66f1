import {
  type ByteDuplex,
  createDeferred,
  decodeText,
  encodeText,
  message,
  portProblemMessage,
} from '../../../base/index.ts';
import type { Sockets, Tls } from '../../../platform/index.ts';
import { checkComputerPort, createRealWorld } from '../../../platform/real/index.ts';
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

/** The ports of an Ingress, those that the course's lessons name, and Flask's, which AirPlay has on a Mac. */
export const usualPorts: readonly number[] = [
  80, 443, 4100, 4200, 4300, 4400, 4500, 4600, 4700, 5000, 8001, 8090, 8888, 8900, 30_071,
];

/** Connects to a port of its own, and finds out who has the usual ports. */
export const portsCheck: Check = {
  title: message('Ports'),
  async run({ scratchFolder }) {
    await withConnection(createRealWorld(scratchFolder).sockets, sendThrough);
    const problems = (await Promise.all(usualPorts.map(checkComputerPort))).filter((problem) => problem !== undefined);
    if (problems.length === 0)
      return { status: 'ok', detail: message('127.0.0.1 works; 80, 443 and the ports of the lessons are free') };
    const summary = message(
      '127.0.0.1 works, but the ports below are not free. An Ingress moves to other ports by itself. In a command, choose another port',
    );
    return { status: 'note', detail: summary, more: problems.map(portProblemMessage) };
  },
};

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
