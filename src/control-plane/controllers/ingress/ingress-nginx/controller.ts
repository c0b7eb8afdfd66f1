import type { DisposableStore } from '../../../../base/index.ts';
import type { Ingress } from '../../../../kubernetes/api/index.ts';
import { reconciled, type ReconcileResult } from '../../../../kubernetes/client/index.ts';
import type { ControllerContext } from '../../shared/context.ts';
import { ControlLoop } from '../../shared/control-loop.ts';
import { makeDefaultCertificate, type SiteFiles } from '../default-certificate.ts';
import { IngressEvents } from '../ingress-events.ts';
import { type Entrance, findEntrance } from './entrance.ts';
import { type NginxPlan, planNginx } from './plan.ts';
import { refusalOf } from './settings.ts';
import { objectOfFlag, type Replica, watchSources } from './sources.ts';
import { createStatusWriter, publishedStatus } from './status.ts';

/** The container in which the controller runs. */
interface Host extends Replica {
  readonly disposables: DisposableStore;
  log(line: string): void;
  /** Resolves when nginx serves this configuration. */
  reload(config: string, files: SiteFiles): Promise<void>;
}

/** A running controller. */
export interface IngressNginx {
  /** Why its webhook refuses an Ingress. Undefined if it does not. */
  validate(ingress: Ingress): string | undefined;
}

/** Runs the controller of an installed ingress-nginx. Resolves when its nginx serves, and rejects if it cannot start. */
export async function startIngressNginx(context: ControllerContext, host: Host): Promise<IngressNginx> {
  if (objectOfFlag(host, 'publish-service') && host.flag('publish-status-address'))
    throw new Error('flags --publish-service and --publish-status-address are mutually exclusive');
  const loop = host.disposables.add(new ControlLoop(context));
  const selfSigned = await makeDefaultCertificate(host.tls);
  const sources = await watchSources(loop, host);
  const events = new IngressEvents(loop);
  const writeStatus = createStatusWriter(loop, sources);
  let loaded: NginxPlan | undefined;

  await configureNginx(undefined);
  loop.run(reconcile, { concurrency: 1 }).queue.add('');
  return {
    validate: (ingress) =>
      sources.selects(ingress) && ingress.metadata.deletionTimestamp === undefined
        ? refusalOf(ingress, sources.ingresses().filter(sources.selects), sources.settings(), host.version)
        : undefined,
  };

  async function reconcile(): Promise<ReconcileResult> {
    const self = sources.pods().find(({ metadata }) => metadata.name === host.podName);
    const pod = { namespace: host.namespace, labels: self?.metadata.labels, containers: self?.spec.containers ?? [] };
    const entrance = findEntrance(sources.services(), pod, host.flag);
    await configureNginx(entrance);
    if (host.flag('update-status') === 'true' && self?.metadata.deletionTimestamp === undefined)
      await writeStatus(publishedStatus(sources, host, self, entrance));
    return reconciled;
  }

  async function configureNginx(entrance: Entrance | undefined): Promise<void> {
    const plan = planNginx(sources, host, entrance, selfSigned);
    const logged = new Set(loaded?.warnings);
    for (const warning of plan.warnings) if (!logged.has(warning)) host.log(warning);
    if (plan.config !== loaded?.config || plan.files.join() !== loaded.files.join()) {
      await host.reload(plan.config, plan.files);
      host.log('Backend successfully reloaded');
    }
    loaded = plan;
    events.report(plan.verdicts);
  }
}
