import { serverText } from '../../../../base/index.ts';
import {
  type Folder,
  foldersOfGroups,
  type KubernetesObject,
  type ResourceDefinition,
  withFolders,
} from '../../../../kubernetes/api/index.ts';
import type { Transport } from '../../../../kubernetes/client/index.ts';
import { newForbidden } from '../../errors.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { hasWebhooks, hasWebhookUrl, webhookUrlRefusal } from './webhook-urls.ts';

const lab = 'lab.drydock.dev';
/** They change what others write, answer instead of an API, or contain a state to which others roll back. */
const changingOthers: ReadonlySet<string> = new Set([
  'apiservices',
  'controllerrevisions',
  'mutatingadmissionpolicies',
  'mutatingadmissionpolicybindings',
  'mutatingwebhookconfigurations',
]);

export interface FolderTrustSources {
  cacheOf(group: string, resource: string): ResourceCache;
  /** The server's own connection to itself. */
  transport(): Transport;
}

/**
 * Some users act for a folder that is not trusted. They may not trust the folder themselves, and may not write objects
 * that change what others write or make the server call a URL. If they open a session in a pod (exec, attach), the pod
 * gets a note with the folder, because they can read the pod's token and change its files.
 */
export function folderTrust({ cacheOf, transport }: FolderTrustSources): AdmissionPlugin {
  const folders = cacheOf(lab, 'folders');
  const pods = cacheOf('', 'pods');
  const isTrusted = (name: string) =>
    (folders.objects.get('', name)?.object as Folder | undefined)?.spec?.trusted === true;
  const noteEntered = (namespace: string, name: string, own: readonly string[]): Promise<void> | undefined => {
    const pod = pods.objects.get(namespace, name)?.object;
    if (pod === undefined || withFolders(pod, own) === pod) return undefined;
    const { annotations } = withFolders({ metadata: {} } as KubernetesObject, own).metadata;
    return transport()
      .request({
        verb: 'patch',
        group: '',
        version: 'v1',
        resource: 'pods',
        namespace,
        name,
        patchType: 'application/merge-patch+json',
        body: { metadata: { uid: pod.metadata.uid, annotations } },
      })
      .then(() => undefined);
  };
  return {
    name: 'FolderTrust',
    handles: (definition, operation, subresource) =>
      operation === 'CONNECT'
        ? definition.group === '' &&
          definition.resource === 'pods' &&
          (subresource === 'exec' || subresource === 'attach')
        : isFolder(definition) || changingOthers.has(definition.resource) || hasWebhooks(definition.resource),
    validate({ definition, objectName: name, namespace, operation, user }, object) {
      const own = foldersOfGroups(user.groups);
      if (own.length === 0) return undefined;
      if (operation === 'CONNECT') return noteEntered(namespace, name, own);
      if (isFolder(definition))
        throw newForbidden(definition, name, serverText('only you can trust a folder, in its own VS Code window'));
      if (own.every(isTrusted)) return undefined;
      // Deleting an APIService also removes the API that it provides.
      if (changingOthers.has(definition.resource) && (operation !== 'DELETE' || definition.resource === 'apiservices'))
        throw newForbidden(
          definition,
          name,
          serverText("what comes from a folder may change other people's objects only after you trust the folder"),
        );
      if (operation !== 'DELETE' && hasWebhookUrl(object)) throw newForbidden(definition, name, webhookUrlRefusal);
      return undefined;
    },
  };
}

const isFolder = ({ group, resource }: ResourceDefinition): boolean => group === lab && resource === 'folders';
