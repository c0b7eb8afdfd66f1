import { commands } from '../linux/commands/index.ts';
import type { Program } from '../linux/kernel/index.ts';
import { lazyProgram } from '../linux/lib/index.ts';
import { agnhost } from './agnhost/agnhost.ts';
import { bootcamp, echoserver, helloApp, httpEcho, whoamiServer } from './apps/demo-servers.ts';
import { etcdHealth } from './apps/grpc-health-server.ts';
import { pause, placeholder } from './apps/pause.ts';
import { goProgram } from './apps/stop-handlers.ts';
import { deferredProgram } from './deferred-program.ts';
import { monitoringProgram } from './prometheus/container/monitoring.ts';
import { nginxEntrypoint } from './nginx/entrypoint.ts';
import { nginx } from './nginx/nginx.ts';

const packageManager = (name: 'apt' | 'apk' | 'yum') =>
  lazyProgram(async () => (await import('./apt-apk-yum/package-manager.ts'))[name]);

const onlyStatic = lazyProgram(async () => (await import('./apps/only-static.ts')).onlyStatic);
const onlyInCluster = lazyProgram(async () => (await import('./apps/only-static.ts')).onlyInCluster);

const software = new Map<string, Program>([
  ['pause', pause],
  ['placeholder', placeholder],
  ['nginx', deferredProgram(() => nginx)],
  ['nginx-entrypoint', deferredProgram(() => nginxEntrypoint)],
  ...['httpd', 'apachectl', 'apache2ctl'].map(
    (name) => [name, lazyProgram(async () => (await import('./httpd/httpd.ts')).httpd)] as const,
  ),
  ['http-echo', deferredProgram(() => goProgram(httpEcho))],
  ['bootcamp', deferredProgram(() => bootcamp)],
  ['hello-app', deferredProgram(() => goProgram(helloApp))],
  ['whoami-server', deferredProgram(() => goProgram(whoamiServer))],
  ['echoserver', deferredProgram(() => echoserver)],
  ['etcd', deferredProgram(() => etcdHealth)],
  ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].map((name) => [name, onlyStatic] as const),
  ...['coredns', 'kube-proxy'].map((name) => [name, onlyInCluster] as const),
  ['agnhost', deferredProgram(() => goProgram(agnhost))],
  ['redis-server', lazyProgram(async () => (await import('./redis/redis-server.ts')).redisServer)],
  ['redis-cli', lazyProgram(async () => (await import('./redis/redis-cli.ts')).redisCli)],
  ['prometheus', monitoringProgram((all) => all.prometheus)],
  ['promtool', monitoringProgram((all) => all.promtool)],
  ['kube-state-metrics', monitoringProgram((all) => all.kubeStateMetrics)],
  ['node_exporter', monitoringProgram((all) => all.nodeExporter)],
  ['psql', lazyProgram(async () => (await import('./postgres/client/psql.ts')).psql)],
  ['createdb', lazyProgram(async () => (await import('./postgres/client/createdb-dropdb.ts')).createdb)],
  ['dropdb', lazyProgram(async () => (await import('./postgres/client/createdb-dropdb.ts')).dropdb)],
  ['pg_isready', lazyProgram(async () => (await import('./postgres/client/psql-target.ts')).pgIsReady)],
  ['workflow-agent', lazyProgram(async () => (await import('./workflow/workflow-agent.ts')).workflowAgent)],
  ['workflow-call', lazyProgram(async () => (await import('./workflow/workflow-agent.ts')).workflowCall)],
  ['workflow-forward', lazyProgram(async () => (await import('./workflow/workflow-forward.ts')).workflowForward)],
  ['course-app', lazyProgram(async () => (await import('./apps/course-apps.ts')).courseApp)],
  ['go-stress', deferredProgram(() => goProgram(commands.get('stress') as Program))],
  ['hello-world', lazyProgram(async () => (await import('./apps/hello-world.ts')).helloWorld)],
  ['named-placeholder', lazyProgram(async () => (await import('./apps/named-placeholder.ts')).namedPlaceholder)],
  ['placeholder-server', lazyProgram(async () => (await import('./apps/placeholder-server.ts')).placeholderServer)],
  ['missing-command', lazyProgram(async () => (await import('./apps/missing-command.ts')).missingCommand)],
  ['skipped-command', lazyProgram(async () => (await import('./apps/missing-command.ts')).skippedCommand)],
  ['apt', packageManager('apt')],
  ['apt-get', packageManager('apt')],
  ['apk', packageManager('apk')],
  ['yum', packageManager('yum')],
  ['dnf', packageManager('yum')],
]);

/**
 * All programs of the lab except Node.js and PostgreSQL, by the name in the first line of their executable. The commands
 * are asked last, so that a pod that runs none of them does not load them.
 */
export const programs = {
  get: (name: string): Program | undefined => software.get(name) ?? commands.get(name),
  keys: (): readonly string[] => [...commands.keys(), ...software.keys()],
  [Symbol.iterator]: (): Iterator<[string, Program]> => [...commands, ...software].values(),
};
