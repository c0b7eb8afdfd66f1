import type { Program } from '../../linux/kernel/index.ts';
import type { HttpResponse } from '../../linux/lib/index.ts';
import { readText, text } from '../../images/apps/index.ts';
import { defineAddOn } from '../shared/define-add-on.ts';
import { basicAuthorization, createHttpClient } from '../shared/http-client.ts';
import { jsonResponse } from '../shared/serving.ts';
import { createSite, withoutPrefix, isSameSecret, type SiteSpec } from '../shared/web-page/index.ts';
import { proxyPath, serveApi } from './api.ts';
import { Dashboards } from './dashboards.ts';
import { DataSources } from './data-sources.ts';
import { listFiles } from './files.ts';
import { loginHint } from './pages/login-hint.ts';
import { servePage } from './pages/serve-page.ts';
import type { Services } from './services.ts';
import { readSettings, type Settings } from './settings.ts';

/** Serves Drydock's dashboard renderer with Grafana's settings, data sources and dashboards. */
export const grafana: Program = defineAddOn({
  name: 'Grafana',
  flags: { config: '' },
  withoutEffect: /^(?:homepath|packaging|pidfile|configOverrides|(?:profile|tracing).*)$/,
  async start(context) {
    const { process, operands, log } = context;
    if (operands.some((word) => word !== 'server'))
      throw new Error('the lab has only "grafana server". To change the password, set GF_SECURITY_ADMIN_PASSWORD');

    const settings = readSettings(context);
    const services: Services = {
      dashboards: new Dashboards(context, settings),
      dataSources: new DataSources(context, settings),
      http: createHttpClient(process),
    };
    services.dataSources.reload();
    services.dashboards.reload();
    const unsupported = /\/(?:alerting|notifiers|plugins)\/[^/]+$/;
    for (const { path } of listFiles(process, process.path(settings['paths.provisioning']), unsupported))
      log(`${path} has no effect in the lab`);

    const version = readText(process, '/usr/share/grafana/VERSION') ?? '';
    const site = createSite(process.system.host, describeSite(settings, services, process.system.host.random.uuid()));
    const prefix = subPath(settings);
    const address = `${settings['server.http_addr']}:${settings['server.http_port']}`;
    context.listen(address, (received) => {
      if (received.path === prefix) return { status: 302, headers: [['Location', `${prefix}/`]] };
      const request = withoutPrefix(received, prefix);
      return servePublic(request.path, version) ?? site(request);
    });
    log(`HTTP Server Listen address=${address}`);
    return undefined;
  },
});

/** As in an original without a shared database, a session is valid only in the process that has started it. */
function describeSite(settings: Settings, services: Services, processKey: string): SiteSpec {
  const { 'security.admin_user': user, 'security.admin_password': password } = settings;
  const [, authorization] = basicAuthorization(user, password);
  const isOpenToRead = settings['auth.anonymous.enabled'] === 'true';
  return {
    original: 'Grafana',
    signingKey: () => `${settings['security.secret_key']} ${processKey}`,
    checkPassword: (givenUser, givenPassword) => isSameSecret(givenPassword, password) && givenUser === user,
    loginHint,
    // No response asks for basic authentication, so a browser never adds it to a forged request.
    needsNoSession: ({ method, path, header }) =>
      isSameSecret(header('authorization') ?? '', authorization) ||
      (isOpenToRead && (method === 'GET' || proxyPath.test(path))),
    handle: (visit) => (visit.request.path.startsWith('/api/') ? serveApi : servePage)(visit, services),
  };
}

/** What probes and Prometheus ask for. */
function servePublic(path: string, version: string): HttpResponse | undefined {
  if (path === '/api/health') return jsonResponse({ database: 'ok', version, commit: 'drydock' });
  if (path === '/healthz') return text('Ok');
  if (path === '/robots.txt') return text('User-agent: *\nDisallow: /\n');
  if (path !== '/metrics') return undefined;
  return text(`# TYPE grafana_build_info gauge\ngrafana_build_info{edition="drydock",version="${version}"} 1\n`);
}

function subPath(settings: Settings): string {
  if (settings['server.serve_from_sub_path'] !== 'true') return '';
  return settings['server.root_url'].replace(/^[^/]*\/\/[^/]*|\/$/g, '');
}
