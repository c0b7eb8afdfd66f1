import { once } from 'node:events';
import { connect } from 'node:http2';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { serveEtcd } from './served-etcd.ts';

it('answers curl with its version and health, and says what it does not serve', async () => {
  const { endpoint, ...tls } = (await serveEtcd()).address();
  const session = connect(endpoint, tls);
  onTestFinished(() => session.destroy());
  const get = async (path: string) => {
    const stream = session.request({ ':path': path });
    const [headers] = await once(stream, 'response');
    return `${headers[':status']} ${await text(stream)}`;
  };
  expect(await get('/version')).toBe('200 {"etcdserver":"3.4.23","etcdcluster":"3.4.0"}');
  expect(await get('/health?serializable=true')).toBe('200 {"health":"true"}');
  expect(await get('/v2/keys')).toMatch(/^404 .*Use etcdctl/);
});
