// The library that signs CertificateSigningRequests. It takes long to load, so import this file lazily.
// All other certificates come from the small writer in platform/real/certificates.ts. That one can't replace the library:
// a request may have any subject, key usage and kind of name, and we don't want to encode those ourselves.
import 'reflect-metadata'; // must be imported before @peculiar/x509
import { webcrypto } from 'node:crypto';
import { cryptoProvider } from '@peculiar/x509';

cryptoProvider.set(webcrypto);

export * from '@peculiar/x509';
