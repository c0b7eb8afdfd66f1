import { once } from 'node:events';
import { type ConnectionOptions, connect } from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';
import { keyExchangeGroups } from '../../src/base/index.ts';
import { openFakeDoor } from '../control-plane/apiserver/http/harness.ts';
import { serveEtcd } from '../control-plane/etcd/wire/served-etcd.ts';

const servers = {
  async etcd() {
    const { endpoint, ...tls } = (await serveEtcd()).address();
    return { ...tls, port: Number(new URL(endpoint).port) };
  },
  async 'the API server'() {
    const door = await openFakeDoor();
    onTestFinished(() => door.server.close());
    return { ...(door.tls() as object), port: door.server.port };
  },
};

it.each(Object.entries(servers))('%s agrees on a fast group, and still accepts the slow ones', async (_, start) => {
  const address = await start();
  const groupOf = async (ecdhCurve: string, more: ConnectionOptions = {}) => {
    const socket = connect({ ...address, host: '127.0.0.1', ALPNProtocols: ['h2'], ecdhCurve, ...more });
    await once(socket, 'secureConnect');
    const { name } = socket.getEphemeralKeyInfo() as { name: string };
    socket.destroy();
    return name;
  };
  const ofGo = 'X25519:P-256:P-384:P-521'; // before Go 1.24
  expect([await groupOf(ofGo), await groupOf(ofGo, { maxVersion: 'TLSv1.2' }), await groupOf('P-384')]).toEqual([
    'X25519',
    'X25519',
    'secp384r1',
  ]);
});

it('leaves the choice to BoringSSL and to an OpenSSL that would refuse the list', () => {
  const versions = ['0.0.0', '1.1.1', '3.0.13+quic', '3.4.1', '3.5.0', '3.10.0', '4.0.0'];
  expect(versions.filter((version) => keyExchangeGroups(version) === 'auto')).toEqual(versions.slice(0, 4));
});
