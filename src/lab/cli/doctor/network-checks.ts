import { type ByteDuplex, codeOf, createDeferred, decodeText, encodeText } from '../../../base/index.ts';
import type { Sockets, Tls } from '../../../platform/index.ts';
import { createRealWorld } from '../../../platform/real/index.ts';
import type { Check, Phrase } from './finding.ts';

/** Shakes hands over the loopback, with a certificate on each side, as kubectl and the API server do. */
export const tlsCheck: Check = {
  title: { en: 'TLS', ko: 'TLS' },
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
          detail: {
            en: `a new certificate is refused (${distrust}). An antivirus program may be inspecting connections`,
            ko: `새로 만든 인증서가 거부됩니다(${distrust}). 백신 프로그램이 연결을 검사하고 있을 수 있습니다`,
          },
        };
      await sendThrough(ofClient, ofServer);
      const agreed = `${ofClient.version}, ${ofClient.cipher}, ${ofClient.protocol}`;
      return { status: 'ok', detail: { en: agreed, ko: agreed } };
    });
  },
};

/** Connects to a port of its own, and finds out whether an Ingress would get the ports 80 and 443. */
export const portsCheck: Check = {
  title: { en: 'Ports', ko: '포트' },
  async run({ scratchFolder }) {
    const { sockets } = createRealWorld(scratchFolder);
    await withConnection(sockets, sendThrough);
    const [http, https] = await Promise.all([tryPort(sockets, 80), tryPort(sockets, 443)]);
    const states: Phrase = {
      en: `127.0.0.1 works; 80 is ${http.en}, 443 is ${https.en}`,
      ko: `127.0.0.1에 연결됩니다. 80: ${http.ko}, 443: ${https.ko}`,
    };
    if (http === free && https === free) return { status: 'ok', detail: states };
    return {
      status: 'note',
      detail: {
        en: `${states.en}. An Ingress takes other ports if the lab can't have these`,
        ko: `${states.ko}. 실습 환경이 이 포트를 쓸 수 없으면 인그레스는 다른 포트를 씁니다`,
      },
    };
  },
};

const free: Phrase = { en: 'free', ko: '비어 있음' };

async function tryPort(sockets: Sockets, port: number): Promise<Phrase> {
  try {
    (await sockets.listen(port, () => undefined)).dispose();
    return free;
  } catch (error) {
    return codeOf(error) === 'EADDRINUSE'
      ? { en: 'in use', ko: '사용 중' }
      : { en: 'refused by the system', ko: '시스템이 허용하지 않음' };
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
