import { messageOf } from '../../base/index.ts';
import { type Encryption, noEncryption, registryPrefix } from '../../control-plane/apiserver/index.ts';
import { prefixRangeEnd, type Store } from '../../control-plane/etcd/index.ts';

/**
 * Rejects with one line for the user if a value can't be decrypted. Controllers would take its object for deleted, and
 * clean up after it.
 */
export async function checkEncryption(
  store: Store,
  { encryption = noEncryption, salvage }: { readonly encryption?: Encryption | undefined; readonly salvage?: boolean },
): Promise<void> {
  if (salvage === true) return;
  const { items } = await store.range({ key: registryPrefix, rangeEnd: prefixRangeEnd(registryPrefix) });
  for (const { key, value } of items) {
    try {
      encryption.decrypt(key, value.bytes());
    } catch (error) {
      throw new Error(
        `${key} can't be read: ${messageOf(error)}. Nothing is lost: start again with that key. To start without such objects, add --salvage.`,
      );
    }
  }
}
