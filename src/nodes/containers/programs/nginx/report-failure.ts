// The lab's ingress controller and gateways tell the network of requests that have failed, for Why?.
import type { Process } from '../../process/process.ts';
import type { HttpRequest } from '../http/http-server.ts';
import { type Block, setting } from './block.ts';
import type { Exchange } from './exchange.ts';

const isLabProxy = (block: Block): boolean => setting(block, 'lab_check_endpoints') === 'on';
const withoutPort = (host = ''): string => host.toLowerCase().replace(/\.?(:\d*)?$/, '');

/** Reports a status that a mistake in a manifest can cause. */
export function reportFailure({ process, block, request, path, variables }: Exchange, status: number): void {
  if ((status < 500 && status !== 404 && status !== 413) || !isLabProxy(block)) return;
  const response = {
    host: withoutPort(request.header('host')),
    path: request.path,
    status,
    ...(variables.has('proxy_host') && { backendPath: path }),
    ...(status === 413 && { bodyBytes: request.body.length }),
  };
  process.system.network.reportResponse?.(response, request.remoteIp);
}

/** Reports a body that is too large for every location. Such a request never becomes an exchange. */
export function reportLargeBody(process: Process, http: Block, head: HttpRequest['head'], remoteIp: string): void {
  if (!isLabProxy(http)) return;
  const [, path = '/'] = head.startLine.split(/[ ?]/);
  const bodyBytes = Number(head.headers.get('content-length'));
  const response = { host: withoutPort(head.headers.get('host')), path, status: 413 };
  process.system.network.reportResponse?.(
    { ...response, ...(Number.isSafeInteger(bodyBytes) && { bodyBytes }) },
    remoteIp,
  );
}
