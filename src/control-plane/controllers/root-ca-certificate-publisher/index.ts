import { type ConfigMap, configMaps, type Namespace, namespaces, StatusError } from '../../../kubernetes/api/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { createUnlessThere } from '../shared/errors.ts';
import { isNamespaceActive } from '../shared/namespaces.ts';
import { annotated } from '../shared/patch-options.ts';
import { count, observe } from '../shared/metrics.ts';

const configMapName = 'kube-root-ca.crt';
const description = {
  'kubernetes.io/description':
    'Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.',
};

/**
 * Keeps the ConfigMap kube-root-ca.crt with the cluster's CA certificate (PEM) in each namespace. Kubernetes:
 * pkg/controller/certificates/rootcacertpublisher.
 */
export function rootCaCertificatePublisher(rootCertificatePem: string): StartController {
  return (context) => {
    const { client, clock, informers } = context;
    const loop = new ControlLoop(context);
    const namespaceInformer = informers.informer(namespaces);
    const configMapInformer = informers.informer(configMaps);
    const data = { 'ca.crt': rootCertificatePem };

    const onConfigMap = ({ metadata }: ConfigMap) =>
      metadata.name === configMapName && loop.queue.add(metadata.namespace ?? '');
    loop.on(configMapInformer, { onUpdate: (_old, configMap) => onConfigMap(configMap), onDelete: onConfigMap });
    return loop.workOn(namespaceInformer, isNamespaceActive, countedPass, { concurrency: 1 });

    async function countedPass(namespace: Namespace): Promise<void> {
      const startedMs = clock.elapsedMs();
      let code = '200';
      try {
        await publish(namespace);
      } catch (error) {
        code = error instanceof StatusError ? String(error.status.code) : 'error';
        throw error;
      } finally {
        count(context, 'root_ca_cert_publisher_sync_total', { code });
        observe(context, 'root_ca_cert_publisher_sync_duration_seconds', clock.elapsedMs() - startedMs, { code });
      }
    }

    async function publish({ metadata: { name } }: Namespace): Promise<void> {
      const resource = client.resource(configMaps);
      const configMap = configMapInformer.lister.get(name, configMapName);
      if (configMap === undefined) {
        await createUnlessThere(
          resource.create({ metadata: { namespace: name, name: configMapName, annotations: description }, data }),
        );
      } else if (configMap.data?.['ca.crt'] !== rootCertificatePem || Object.keys(configMap.data).length !== 1) {
        await resource.update({ ...annotated(configMap, description), data });
      }
    }
  };
}
