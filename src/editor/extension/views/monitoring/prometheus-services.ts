import type { Service } from '../../../../kubernetes/api/index.ts';
import { isPrometheusPath, type PrometheusService } from '../../../protocol/index.ts';
import type { HttpsTransport } from '../../cluster/connection/https-transport.ts';

/** The annotation with which a Service names the dashboard to show first. */
const dashboardAnnotation = 'lab.drydock.dev/dashboard';
/** An answer may have so many characters. */
const answerLengthMax = 16 * 1024 * 1024;
const answerMsMax = 30_000;

/**
 * The Services that lead to a Prometheus, the newest first. They are known by their name and the port 9090, as the
 * usual charts and the Prometheus Operator make them.
 */
export function findPrometheus(services: Iterable<Service>): readonly PrometheusService[] {
  const created = ({ metadata }: Service) => metadata.creationTimestamp ?? '';
  return [...services]
    .filter(({ metadata }) => /prometheus|thanos-query/.test(metadata.name))
    .sort((a, b) => created(b).localeCompare(created(a)))
    .flatMap(({ metadata: { namespace = '', name, annotations }, spec }) => {
      const port = spec.ports?.find((one) => one.port === 9090 || one.targetPort === 9090)?.port;
      return port === undefined ? [] : [{ namespace, name, port, dashboard: annotations?.[dashboardAnnotation] }];
    });
}

/** Where the API server passes requests on to a Prometheus. */
export const proxyPath = ({ namespace, name, port }: PrometheusService): string =>
  `/api/v1/namespaces/${namespace}/services/${name}:${port}/proxy`;

/** Reads a path below a Prometheus' /api/v1/. The JSON is not parsed, because that would hold up the extension host. */
export function askPrometheus(
  transport: Pick<HttpsTransport, 'stream'>,
  service: PrometheusService,
  path: string,
  search: string,
): Promise<string> {
  if (!isPrometheusPath(path)) return Promise.reject(new Error(`invalid path ${JSON.stringify(path)}`));
  return new Promise((resolve, reject) => {
    let text = '';
    const giveUp = (why: string) => {
      clearTimeout(timer);
      stream.dispose();
      reject(new Error(why));
    };
    const timer = setTimeout(() => giveUp(`no answer within ${answerMsMax / 1000}s`), answerMsMax);
    const stream = transport.stream(`${proxyPath(service)}/api/v1/${path}?${new URLSearchParams(search)}`, {
      onText(more) {
        text += more;
        if (text.length > answerLengthMax) giveUp('the answer is larger than 16 MB: ask for fewer series');
      },
      onClose(error) {
        clearTimeout(timer);
        if (error === undefined) resolve(text);
        else reject(error);
      },
    });
  });
}
