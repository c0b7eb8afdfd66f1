import type { ServerHttp2Stream } from 'node:http2';
import { metricsType } from '../../../../base/index.ts';
import { etcdMetrics } from '../../metrics.ts';
import { version } from './maintenance-service.ts';
import type { Served } from './served.ts';

/** Answers a request that is not gRPC, such as curl's. etcd: etcdhttp. */
export function answerHttp(stream: ServerHttp2Stream, path: string | undefined, member: Served['member']): void {
  const send = (status: number, type: string, body: string) => {
    if (stream.destroyed || stream.closed) return;
    stream.respond({ ':status': status, 'content-type': type });
    stream.resume().end(body);
  };
  const sendJson = (status: number, body: object) => send(status, 'application/json', JSON.stringify(body));
  const isHealthy = member.status().isReachable;
  const [page] = (path ?? '').split('?');
  if (page === '/version') sendJson(200, { etcdserver: version, etcdcluster: version.replace(/\d+$/, '0') });
  else if (page === '/health') sendJson(isHealthy ? 200 : 503, { health: String(isHealthy) });
  else if (page === '/metrics') send(200, metricsType, etcdMetrics(member));
  else send(404, 'text/plain', "The lab's etcd serves only gRPC, /version, /health and /metrics. Use etcdctl.\n");
}
