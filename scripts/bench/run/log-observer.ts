import { DisposableStore } from '../../../src/base/index.ts';
import type { ClusterSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';

/** Only a failure takes so long. */
const waitMsMax = 60_000;

/**
 * Resolves with the time at which a pod of an app has logged a line. Like any client, it learns from a watch that a
 * container runs, and then follows its log. Call it before the change that starts the pod.
 */
export async function timeOfLine(
  { objects, transport }: ClusterSession,
  namespace: string,
  app: string,
  line: string,
): Promise<number> {
  const disposables = new DisposableStore();
  const followed = new Set<string>();
  let deadline: NodeJS.Timeout | undefined;
  try {
    return await new Promise<number>((resolve, reject) => {
      deadline = setTimeout(() => reject(new Error(`no pod of ${app} has logged ${line}`)), waitMsMax);
      const pods = objects.informer(resourceRefs.Pod);
      const follow = ({ metadata, status }: ReturnType<typeof pods.lister.list>[number]) => {
        const isRunning = status?.containerStatuses?.[0]?.state?.running !== undefined;
        if (metadata.labels?.['app'] !== app || !isRunning || followed.has(metadata.name)) return;
        followed.add(metadata.name);
        let log = '';
        const onText = (text: string) => {
          log += text;
          if (log.includes(`${line}\n`)) resolve(Date.now());
        };
        const url = `/api/v1/namespaces/${namespace}/pods/${metadata.name}/log?follow=true`;
        disposables.add(transport.stream(url, { onText, onClose: () => undefined }));
      };
      disposables.add(pods.addEventHandler({ onAdd: follow, onUpdate: (_, pod) => follow(pod) }));
    });
  } finally {
    clearTimeout(deadline);
    disposables.dispose();
  }
}
