import {
  clearsFolders,
  foldersOf,
  foldersOfGroups,
  type KubernetesObject,
  unknownFolder,
  withFolders,
  withoutFolders,
} from '../../../../kubernetes/api/index.ts';
import type { UserInfo } from '../../attributes.ts';
import type { AdmissionCall } from '../../call.ts';
import { systemMasters } from '../../well-known-users.ts';
import { type OwnerSources, ownersFolders } from './owners.ts';
import { isNoted, hasSamePrograms } from './noted-resources.ts';

const unknown = [unknownFolder] as const;

/**
 * If a user acts for a folder that is not trusted, what they write may bring programs into a pod. So each such object
 * gets a note with the name of the folder. An object that has an owner also gets the owner's folders. Because of these
 * notes, kubelets hold back Node.js programs. The registry asks for the note right before it stores an object, after
 * all patches and merges.
 */
export interface FolderNotes {
  created(write: AdmissionCall, object: KubernetesObject): KubernetesObject;
  /** old is what the user saw; stored is what is in the store. They differ if the resource has several versions. */
  updated(
    write: AdmissionCall,
    next: KubernetesObject,
    old: KubernetesObject,
    stored: KubernetesObject,
  ): KubernetesObject;
}

/** Notes are only added. Only an administrator who acts for no folder can remove them, with an empty note. */
export function folderNotes(sources: OwnerSources): FolderNotes {
  const foldersOfOwner = ownersFolders(sources);
  /** Most pods come through here, so it must be quick if there is nothing to note. */
  const withOwnersFolders = (object: KubernetesObject, user: UserInfo): KubernetesObject => {
    const { namespace = '', ownerReferences } = object.metadata;
    let next = object;
    for (const reference of ownerReferences ?? []) {
      // The owner no longer exists. A controller may not know this yet; the garbage collector will delete the new
      // object.
      const folders = foldersOfOwner(namespace, reference) ?? (user.groups.includes(systemMasters) ? [] : unknown);
      next = withFolders(next, folders);
    }
    return next;
  };
  return {
    created({ definition, user }, object) {
      const clean = clearsFolders(object) ? withoutFolders(object) : object;
      if (!isNoted(definition)) return clean;
      return withFolders(withOwnersFolders(clean, user), foldersOfGroups(user.groups));
    },
    updated(write, next, old, stored) {
      const { definition, user, subresource, writtenThrough } = write;
      const own = foldersOfGroups(user.groups);
      // An operator changes its objects as their owner asks.
      const inherits = subresource === undefined && next.metadata.ownerReferences !== undefined;
      if (own.length === 0 && !inherits && next.metadata.annotations === stored.metadata.annotations) return next;
      const clears = clearsFolders(next);
      const clean = clears ? withoutFolders(next) : next;
      if (clears && isPlain(write) && own.length === 0 && user.groups.includes(systemMasters)) return clean;
      const kept = withFolders(clean, foldersOf(stored));
      if (writtenThrough === 'scale' || !isNoted(definition)) return kept;
      const noted = withFolders(inherits ? withOwnersFolders(kept, user) : kept, own);
      return noted === kept || hasSamePrograms(definition, kept, old) ? kept : noted;
    },
  };
}

/** True if the body is what this user wants for the object itself, not a merge of several users' wishes. */
function isPlain({ subresource, patchType, writtenThrough }: AdmissionCall): boolean {
  return subresource === undefined && writtenThrough === undefined && patchType !== 'application/apply-patch+yaml';
}
