import { messageOf, objectDifferences } from '../../base/index.ts';
import { type Encryption, noEncryption, registryPrefix } from '../../control-plane/apiserver/index.ts';
import { prefixRangeEnd, type Store } from '../../control-plane/etcd/index.ts';

/**
 * Rejects with one line for the user if a value can't be decrypted. Controllers would take its object for deleted, and
 * clean up after it. Logs a warning if only the lab can read a value.
 */
export async function checkEncryption(
  store: Store,
  {
    encryption = noEncryption,
    salvage,
    log,
  }: {
    readonly encryption?: Encryption | undefined;
    readonly salvage?: boolean;
    readonly log?: (line: string) => void;
  },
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
  if (encryption.isOff) return;
  const plain = items.find(({ key, value }) => encryption.needsIdentity(key, value.bytes()));
  if (plain !== undefined) log?.(objectDifferences.unencryptedValue(plain.key).text);
}
