import {
  isPodTerminal,
  type Pod,
  pods,
  type ResourceV1ResourceClaim as ResourceClaim,
  resourceClaims,
  resourceClaimTemplates,
} from '../../../kubernetes/api/index.ts';
import {
  byControllerUid,
  objectReference,
  reconciled,
  type ReconcileResult,
  unlessGone,
} from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { newControllerReference } from '../shared/owners.ts';
import { strategicStatus } from '../shared/patch-options.ts';

const podClaimAnnotation = 'resource.kubernetes.io/pod-claim-name';

/** True if a claim of the pod is made from a template. */
export function usesClaimTemplate({ spec }: Pod): boolean {
  return spec.resourceClaims?.some((claim) => claim.resourceClaimTemplateName !== undefined) === true;
}

/** Makes a pod's ResourceClaims from templates, and deletes them when it has ended. Kubernetes: controller/resourceclaim. */
export const startResourceClaimController: StartController = (context) => {
  const { client, informers, recorder } = context;
  const loop = new ControlLoop(context);
  const podInformer = informers.informer(pods);
  const claims = informers.informer(resourceClaims);
  const templates = informers.informer(resourceClaimTemplates);
  claims.addControllerIndex();
  const onPod = (pod: Pod): void => {
    if (usesClaimTemplate(pod)) loop.enqueue(pod);
  };
  loop.onWrite(podInformer, onPod);
  loop.on(templates, {
    onAdd({ metadata }) {
      for (const pod of podInformer.lister.listNamespace(metadata.namespace ?? '')) onPod(pod);
    },
  });
  void Promise.all([claims.waitForSync(), templates.waitForSync()]).then(() => loop.run(reconcile, { concurrency: 5 }));
  return loop;

  async function reconcile(key: string): Promise<ReconcileResult> {
    const pod = podInformer.lister.getByKey(key);
    if (pod === undefined || pod.metadata.deletionTimestamp !== undefined) return reconciled;
    if (isPodTerminal(pod)) {
      for (const claim of claimsOf(pod)) await unlessGone(client.resource(resourceClaims).delete(claim.metadata));
      return reconciled;
    }
    for (const { name, resourceClaimTemplateName: template } of pod.spec.resourceClaims ?? []) {
      if (template === undefined || pod.status?.resourceClaimStatuses?.some((made) => made.name === name)) continue;
      const claim =
        claimsOf(pod).find(({ metadata }) => metadata.annotations?.[podClaimAnnotation] === name) ??
        (await create(pod, name, template));
      if (claim === undefined) continue;
      const patch = { status: { resourceClaimStatuses: [{ name, resourceClaimName: claim.metadata.name }] } };
      await client.resource(pods).patch(pod.metadata, patch, strategicStatus);
    }
    return reconciled;
  }

  function claimsOf(pod: Pod): readonly ResourceClaim[] {
    return claims.lister.byIndex(byControllerUid, pod.metadata.uid);
  }

  async function create(pod: Pod, name: string, templateName: string): Promise<ResourceClaim | undefined> {
    const { namespace = '' } = pod.metadata;
    const template = templates.lister.get(namespace, templateName)?.spec;
    if (template === undefined) {
      const message = `PodResourceClaim ${name}: resource claim template "${templateName}": resourceclaimtemplate.resource.k8s.io "${templateName}" not found`;
      recorder.event(objectReference(pods, pod), 'Warning', 'FailedResourceClaimCreation', message);
      return undefined;
    }
    return client.resource(resourceClaims).create({
      apiVersion: 'resource.k8s.io/v1',
      kind: 'ResourceClaim',
      metadata: {
        namespace,
        generateName: `${pod.metadata.name}-${name}-`,
        labels: { ...template.metadata?.labels },
        annotations: { ...template.metadata?.annotations, [podClaimAnnotation]: name },
        ownerReferences: [newControllerReference(pods, pod)],
      },
      spec: template.spec,
    });
  }
};
