import { parseExactNumber } from '../../../../formats/index.ts';
import { text, texts } from '../../../shared/index.ts';
import { fail } from '../../errors.ts';
import { generator } from './generator.ts';

const rulePattern = /^[\w*.-]*\/.*=[\w-]+:[\w-]+(,tls=?([\w-]+)?)?/;

export const ingress = generator({
  name: 'ingress',
  aliases: ['ing'],
  summary: 'Create an ingress: which host and path leads to which service',
  usage: 'NAME --rule=host/path=service:port[,tls[=secret]] ',
  examples: [
    ['One host', 'kubectl create ingress shop --rule="shop.example.com/*=web:80"'],
    [
      'For the controller of the class nginx',
      'kubectl create ingress shop --class=nginx --rule="shop.example.com/*=web:80"',
    ],
    [
      'Two paths, each to its own service',
      'kubectl create ingress shop --rule="shop.example.com/api*=api:8080" --rule="shop.example.com/*=web:80"',
    ],
    ['Without *, only exactly this path', 'kubectl create ingress shop --rule="shop.example.com/cart=cart:80"'],
    ['Any host, and a port by its name', 'kubectl create ingress shop --rule="/*=web:http"'],
    [
      'With an annotation for the controller',
      'kubectl create ingress shop --class=nginx --rule="shop.example.com/old*=web:80" --annotation=nginx.ingress.kubernetes.io/rewrite-target=/',
    ],
    [
      'With HTTPS, the certificate in the secret shop-tls',
      'kubectl create ingress shop --rule="shop.example.com/*=web:80,tls=shop-tls"',
    ],
    ['Send all other requests to one service', 'kubectl create ingress rest --default-backend=web:80'],
  ],
  flags: {
    class: text('Which controller serves it'),
    rule: texts('host/path=service:port; a path that ends with * includes all paths below it'),
    'default-backend': text('The service for requests that match no rule, as service:port'),
    annotation: texts('An annotation, as key=value'),
  },
  failure: 'failed to create ingress:',
  make({ rule: rules, 'default-backend': defaultBackend, annotation: annotationPairs, class: ingressClassName }, name) {
    if (defaultBackend === '' && rules.length === 0)
      fail(
        'not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)',
      );
    for (const rule of rules)
      if (!rulePattern.test(rule))
        fail(`rule ${rule} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`);
    const annotations = annotationPairs.map((annotation) => {
      const at = annotation.indexOf('=');
      if (at < 0) fail(`annotation ${annotation} is invalid and should be in format key=[value]`);
      return [annotation.slice(0, at), annotation.slice(at + 1)];
    });
    if (defaultBackend !== '' && defaultBackend.split(':').length !== 2)
      fail('default-backend should be in format servicename:serviceport');
    const tls = tlsOf(rules);
    return {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: { name, ...(annotations.length === 0 ? {} : { annotations: Object.fromEntries(annotations) }) },
      spec: {
        ...(ingressClassName === '' ? {} : { ingressClassName }),
        ...(defaultBackend === '' ? {} : { defaultBackend: backendOf(defaultBackend) }),
        ...(tls.length === 0 ? {} : { tls }),
        ...(rules.length === 0 ? {} : { rules: rulesOf(rules) }),
      },
    };
  },
});

function backendOf(target: string) {
  const [name = '', port = ''] = target.split(':');
  return { service: { name, port: /^\d+$/.test(port) ? { number: parseExactNumber(port) } : { name: port } } };
}

/** The TLS entries: one for each secret, with all its hosts. */
function tlsOf(rules: readonly string[]) {
  const seen = new Set<string>();
  const found: { hosts?: string[]; readonly secretName?: string }[] = [];
  for (const rule of rules) {
    const [, tls, ...more] = rule.split(',');
    const host = rule.split('/')[0] as string;
    if (tls === undefined || more.length > 0 || seen.has(host)) continue;
    seen.add(host);
    const secretName = tls.split('=')[1] ?? '';
    const same = found.find((item) => (item.secretName ?? '') === secretName);
    if (same !== undefined) same.hosts = [...(same.hosts ?? []), host];
    else if (host !== '' || secretName !== '')
      found.push({ ...(host === '' ? {} : { hosts: [host] }), ...(secretName === '' ? {} : { secretName }) });
  }
  return found;
}

/** The ingress rules: one for each host, with all its paths. */
function rulesOf(rules: readonly string[]) {
  const byHost = new Map<string, object[]>();
  for (const rule of rules) {
    const [, host = '', path = '', target = ''] = /^([^/]*)(\/[^=]*)=([^=,]*)/.exec(rule) ?? [];
    const isPrefix = path.endsWith('*');
    const entry = {
      path: isPrefix ? path.slice(0, -1) : path,
      pathType: isPrefix ? 'Prefix' : 'Exact',
      backend: backendOf(target),
    };
    byHost.set(host, [...(byHost.get(host) ?? []), entry]);
  }
  return [...byHost].map(([host, paths]) => ({ ...(host === '' ? {} : { host }), http: { paths } }));
}
