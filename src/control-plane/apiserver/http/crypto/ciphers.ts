import { type CipherGCMTypes, createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';
import { secretbox } from '@noble/ciphers/salsa.js';
import type { Ciphers } from '../../encryption/index.ts';

const cbc = (secret: Uint8Array) => `aes-${secret.length * 8}-cbc`;
const gcm = (secret: Uint8Array) => `aes-${secret.length * 8}-gcm` as CipherGCMTypes;

/** Each value starts with its random nonce. Kubernetes: apiserver/pkg/storage/value/encrypt. */
export const ciphers: Ciphers = {
  aescbc: {
    seal(secret, plain) {
      const nonce = randomBytes(16);
      const cipher = createCipheriv(cbc(secret), secret, nonce);
      return Buffer.concat([nonce, cipher.update(plain), cipher.final()]);
    },
    open(secret, sealed) {
      const cipher = createDecipheriv(cbc(secret), secret, sealed.subarray(0, 16));
      return Buffer.concat([cipher.update(sealed.subarray(16)), cipher.final()]);
    },
  },
  aesgcm: {
    seal(secret, plain, context) {
      const nonce = randomBytes(12);
      const cipher = createCipheriv(gcm(secret), secret, nonce).setAAD(context);
      return Buffer.concat([nonce, cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
    },
    open(secret, sealed, context) {
      const cipher = createDecipheriv(gcm(secret), secret, sealed.subarray(0, 12)).setAAD(context);
      cipher.setAuthTag(sealed.subarray(-16));
      return Buffer.concat([cipher.update(sealed.subarray(12, -16)), cipher.final()]);
    },
  },
  secretbox: {
    seal(secret, plain) {
      const nonce = randomBytes(24);
      return Buffer.concat([nonce, secretbox(secret, nonce).seal(plain)]);
    },
    open: (secret, sealed) => secretbox(secret, sealed.subarray(0, 24)).open(sealed.subarray(24)),
  },
};
