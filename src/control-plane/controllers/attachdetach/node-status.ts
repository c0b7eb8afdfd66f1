import { attachedName, nodes, persistentVolumes, volumeAttachments } from '../../../kubernetes/api/index.ts';
import { jsonEqual } from '../../../base/index.ts';
import { reconciled, type ReconcileResult, unlessGone } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';

/** The index of VolumeAttachments by their node. */
export const byNode = 'node';

/** Lists the attached volumes in each node's status. The kubelet waits for that. Kubernetes: attachdetach/statusupdater. */
export const startNodeStatusUpdater: StartController = (context) => {
  const { client, informers } = context;
  const loop = new ControlLoop(context);
  const attachments = informers.informer(volumeAttachments);
  const nodeInformer = informers.informer(nodes);
  const volumes = informers.informer(persistentVolumes).lister;
  attachments.addIndex(byNode, ({ spec }) => spec.nodeName);

  loop.onChange(attachments, ({ spec }) => loop.queue.add(spec.nodeName));
  loop.onChange(nodeInformer, ({ metadata: { name }, status }) => {
    if (status?.volumesAttached !== undefined || attachments.lister.countByIndex(byNode, name) > 0)
      loop.queue.add(name);
  });
  return loop.run(reconcile, { concurrency: 4 });

  async function reconcile(name: string): Promise<ReconcileResult> {
    await attachments.waitForSync();
    const node = nodeInformer.lister.getByKey(name);
    const attached = attachments.lister
      .byIndex(byNode, name)
      .filter(({ metadata, status }) => status?.attached && metadata.deletionTimestamp === undefined)
      .flatMap(({ spec }) => volumes.getByKey(spec.source.persistentVolumeName ?? '') ?? [])
      .flatMap((volume) => attachedName(volume) ?? [])
      .sort()
      .map((volume) => ({ name: volume, devicePath: '' }));
    if (node === undefined || jsonEqual(attached, node.status?.volumesAttached ?? [])) return reconciled;
    const status = { volumesAttached: attached.length === 0 ? null : attached };
    await unlessGone(client.resource(nodes).patch({ name }, { status }, { subresource: 'status' }));
    return reconciled;
  }
};
