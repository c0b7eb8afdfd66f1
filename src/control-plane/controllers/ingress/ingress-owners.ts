import { handovers, serverText } from '../../../base/index.ts';
import {
  builtInIngressClass as ownClass,
  type Ingress,
  ingressClasses,
  ingressClassNameOf,
  isBuiltInIngressClass,
  namespaces,
  type Service,
  services,
} from '../../../kubernetes/api/index.ts';
import type { ControlLoop } from '../shared/control-loop.ts';
import { flagOf, type Installation, type Installations, watchInstallations } from '../shared/installations.ts';
import { findEntrance } from './ingress-nginx/entrance.ts';
import { type Flag, flagDefaults, selectsIngress } from './ingress-nginx/selection.ts';
import { collectMs } from './nginx-objects.ts';

const flagsOf =
  (installation: Installation) =>
  (name: Flag): string =>
    flagOf(installation, name) ?? flagDefaults[name];

/** Divides the Ingresses between the built-in controller and the ingress-nginx that a user has installed. */
export class IngressOwners {
  readonly installations: Installations;
  private readonly loop: ControlLoop;

  constructor(loop: ControlLoop) {
    this.loop = loop;
    this.installations = watchInstallations(loop, handovers.ingressNginx, () => loop.queue.addAfter('', collectMs));
  }

  /** The installation that has taken over the class nginx: in one namespace, or by default in all. */
  successor(namespace = ''): Installation | undefined {
    return this.installationOf({ metadata: { namespace }, spec: { ingressClassName: ownClass } } as Ingress);
  }

  /** The Service in front of the successor. */
  successorService(): Service | undefined {
    const successor = this.successor();
    if (successor === undefined) return undefined;
    const { workload, podLabels, container } = successor;
    const all = this.loop.context.informers.informer(services).lister.list();
    const pod = { namespace: workload.metadata.namespace, labels: podLabels, containers: [container] };
    return findEntrance(all, pod, flagsOf(successor))?.service;
  }

  /** True if the built-in controller serves the Ingress. */
  isBuiltIn(ingress: Ingress): boolean {
    const name = ingressClassNameOf(ingress) ?? ownClass;
    if (this.installationOf(ingress) || (name === ownClass && this.successor(ingress.metadata.namespace))) return false;
    return isBuiltInIngressClass(name, this.controllerOf(name));
  }

  /** For an Ingress that is not the built-in controller's. If its class exists, another controller may serve it. */
  classProblems(ingress: Ingress): readonly string[] {
    if (this.installationOf(ingress) !== undefined) return [];
    const name = ingressClassNameOf(ingress);
    if (name === undefined && this.successor(ingress.metadata.namespace) !== undefined)
      return [
        serverText(
          'The installed ingress-nginx ignores an Ingress without a class. Set spec.ingressClassName: {0}.',
          ownClass,
        ),
      ];
    if (this.controllerOf(name ?? ownClass) !== undefined) return [];
    return [
      serverText(
        'There is no IngressClass "{0}", so nothing serves this Ingress. The lab serves the class {1}.',
        name,
        ownClass,
      ),
    ];
  }

  private controllerOf(className: string): string | undefined {
    return this.loop.context.informers.informer(ingressClasses).lister.getByKey(className)?.spec?.controller;
  }

  private installationOf(ingress: Ingress): Installation | undefined {
    return this.installations.list().find((installation) =>
      selectsIngress(ingress, {
        flag: flagsOf(installation),
        version: /^[^:@]*:([^@]*)/.exec(installation.container.image ?? '')?.[1] ?? '',
        controllerOf: (name) => this.controllerOf(name),
        labelsOf: (name) => this.loop.context.informers.informer(namespaces).lister.getByKey(name)?.metadata.labels,
      }),
    );
  }
}
