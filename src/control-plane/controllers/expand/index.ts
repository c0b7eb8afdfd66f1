import { needsExpansion, persistentVolumeClaims, requestedBytes } from '../../../kubernetes/api/index.ts';
import { objectReference } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';

/** Says that a claim waits for its driver to grow. No other volumes can grow today. Kubernetes: pkg/controller/volume/expand. */
export const startExpandController: StartController = ({ informers, recorder }) =>
  informers.informer(persistentVolumeClaims).addEventHandler({
    onUpdate(old, claim) {
      if (!needsExpansion(claim) || requestedBytes(claim) <= requestedBytes(old)) return;
      const message = 'waiting for an external controller to expand this PVC';
      recorder.event(objectReference(persistentVolumeClaims, claim), 'Normal', 'ExternalExpanding', message);
    },
  });
