export { readEncryptionConfiguration } from './configuration.ts';
export { type Ciphers, type Encryption, noEncryption } from './encryption.ts';
export { encryptingStore } from './encrypting-store.ts';
