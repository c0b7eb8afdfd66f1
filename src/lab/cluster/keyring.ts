import { decodeText, encodeText } from '../../base/index.ts';
import { type Encryption, noEncryption, readEncryptionConfiguration } from '../../control-plane/apiserver/index.ts';
import { ciphers } from '../../control-plane/apiserver/http/index.ts';
import { sha256 } from '../../platform/index.ts';
import type { ClusterSpec } from './cluster-spec.ts';
import type { Holds } from './control-planes/index.ts';

const configurationsMax = 100;

/**
 * The lab's encryption at rest. It keeps a copy of each configuration that a manifest has named, outside of the nodes,
 * and reads with all of them. So no object is lost with a node's file, and no controller takes one for deleted.
 */
export interface Keyring extends Encryption {
  /** Reads an EncryptionConfiguration, and resolves when its copy is on disk. */
  add(document: unknown): Promise<Encryption>;
}

/** It writes with the encryption of the spec, or else with that of the API server that ran last. */
export async function openKeyring(spec: ClusterSpec, holds: Holds): Promise<Keyring> {
  const kept = await readKept(spec);
  let ofManifest: Encryption | undefined;
  holds.onChange(() => {
    if (holds.isOn('kube-apiserver')) ofManifest = holds.settingsOf('kube-apiserver')?.encryption;
  });
  const current = () => spec.encryption ?? ofManifest ?? noEncryption;
  return {
    get isOff() {
      return current().isOff;
    },
    encrypt: (key, plain) => current().encrypt(key, plain),
    isStale: (key, value) => current().isStale(key, value),
    needsIdentity: (key, stored) => current().needsIdentity(key, stored),
    decrypt(key, stored) {
      try {
        return current().decrypt(key, stored);
      } catch (error) {
        for (const encryption of kept.values()) {
          try {
            return encryption.decrypt(key, stored);
          } catch {
            // Another one may have the key.
          }
        }
        throw error;
      }
    },
    async add(document) {
      const encryption = readEncryptionConfiguration(document, ciphers);
      const bytes = encodeText(JSON.stringify(document));
      const file = `${sha256(bytes).slice(0, 32)}.json`;
      if (kept.has(file)) return encryption;
      if (kept.size >= configurationsMax)
        throw new Error(`a lab takes at most ${configurationsMax} different configurations. Use an earlier one`);
      await spec.keysDisk?.writeAtomic(file, bytes);
      kept.set(file, encryption);
      return encryption;
    },
  };
}

async function readKept({ keysDisk, log }: ClusterSpec): Promise<Map<string, Encryption>> {
  const kept = new Map<string, Encryption>();
  for (const file of (await keysDisk?.list('')) ?? []) {
    if (!file.endsWith('.json')) continue;
    const text = decodeText((await keysDisk?.read(file)) ?? new Uint8Array());
    try {
      kept.set(file, readEncryptionConfiguration(JSON.parse(text), ciphers));
    } catch {
      log?.(`the saved encryption keys in ${file} are damaged`); // the error may quote a key
    }
  }
  return kept;
}
