import { describe, expect, it } from 'vitest';
import { infoOf, IncomingCall } from '../../../../src/control-plane/apiserver/call.ts';
import type { HttpDeps } from '../../../../src/control-plane/apiserver/http/deps.ts';
import type { Exchange } from '../../../../src/control-plane/apiserver/http/exchange.ts';
import { type HttpCall, readCall } from '../../../../src/control-plane/apiserver/http/http-call.ts';
import { serveResource } from '../../../../src/control-plane/apiserver/http/serve-resource.ts';
import { impersonated } from '../../../../src/control-plane/apiserver/http/stages/identity.ts';
import { compose, type Stage } from '../../../../src/control-plane/apiserver/http/stages/stage.ts';
import { createFakeApiServer } from './fake-api-server.ts';

const apiServer = createFakeApiServer();
const deps = { apiServer } as unknown as HttpDeps;
const callFor = (target: string, headers = {}): HttpCall =>
  readCall(apiServer.resources, { method: 'GET', target, headers, answer: {} } as Exchange);

describe('stages', () => {
  it('run in their order, and end in the opposite order, also after a refusal', async () => {
    const seen: string[] = [];
    const stage =
      (name: string): Stage =>
      (given, call, next) => {
        seen.push(name);
        return next(given, call).finally(() => seen.push(`/${name}`));
      };
    const handler = compose([stage('a'), stage('b')], () => Promise.reject(new Error('no')));
    await expect(handler(deps, callFor('/version'))).rejects.toThrow('no');
    expect(seen).toEqual(['a', 'b', '/b', '/a']);
  });

  it('change the one record: impersonation gives it another user', async () => {
    const call = callFor('/api/v1/pods', { 'impersonate-user': 'ann' });
    call.user = { name: 'root', groups: ['system:masters'] };
    const handed: HttpCall[] = [];
    await impersonated(deps, call, async (_, next) => void handed.push(next));
    expect([handed[0] === call, call.user.name]).toEqual([true, 'ann']);
  });
});

describe('the record of a request', () => {
  it('carries its kind from the door on', () => {
    expect(callFor('/apis/apps/v1/namespaces/shop/deployments/web').definition?.kind).toBe('Deployment');
    expect(callFor('/apis/apps/v1/things').definition).toBeUndefined();
  });

  it('is the same one that the server gets for a watch and for the admission of a connection', async () => {
    const handed: unknown[] = [];
    const stop = (call: unknown): never => {
      handed.push(call);
      throw new Error('seen');
    };
    const world = { random: { next: () => 0 } };
    const metrics = { watchEvents: () => undefined };
    const own = { world, metrics, apiServer: { ...apiServer, serveWatch: stop, admitConnect: stop } };
    for (const target of ['/api/v1/pods?watch=1', '/api/v1/namespaces/shop/pods/web/exec']) {
      const call = callFor(target);
      call.user = { name: 'root', groups: ['system:masters'] };
      await expect(serveResource(own as unknown as HttpDeps, call)).rejects.toThrow('seen');
      expect(handed.pop()).toBe(call);
    }
  });

  it('is itself the question to the authorizers', () => {
    const call = callFor('/api/v1/namespaces/shop/pods/web/status');
    expect(infoOf(call)).toBe(call);
  });

  it.each([
    ['metadata.name=web', 'web'],
    ['spec.nodeName=a,metadata.name==web', 'web'],
    ['metadata.name!=web', ''],
    ['spec.nodeName!=a\\,metadata.name=web', ''],
  ])('with the selector %s asks for the name "%s"', (fieldSelector, name) => {
    const asked = { verb: 'list', group: '', version: 'v1', resource: 'pods', query: { fieldSelector } };
    expect(infoOf(new IncomingCall({ name: 'ann', groups: [] }, asked, true)).name).toBe(name);
  });
});
