import type { Operation, Store, StoredValue } from '../../etcd/index.ts';
import type { Encryption } from './encryption.ts';

/** The same store, but the bytes of what is written through it are encrypted. The caches decrypt what they read. */
export function encryptingStore(store: Store, encryption: Encryption): Store {
  const sealed = (key: string, value: StoredValue): StoredValue => {
    let bytes: Uint8Array | undefined;
    return { object: value.object, bytes: () => (bytes ??= encryption.encrypt(key, value.bytes())) };
  };
  const encrypting = (operation: Operation): Operation => {
    const { key } = operation;
    if (operation.type === 'put') return { ...operation, value: (revision) => sealed(key, operation.value(revision)) };
    const { previous } = operation;
    return previous === undefined
      ? operation
      : { ...operation, previous: (revision) => sealed(key, previous(revision)) };
  };
  return {
    txn: (request) =>
      store.txn(encryption.isOff ? request : { ...request, operations: request.operations.map(encrypting) }),
    range: (request) => store.range(request),
    watch: (request) => store.watch(request),
    compact: (revision) => store.compact(revision),
    status: () => store.status(),
    close: () => store.close(),
    ...(store.confirm === undefined ? {} : { confirm: store.confirm.bind(store) }),
  };
}
