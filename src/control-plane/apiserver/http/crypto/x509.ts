// The library for making certificates. Most starts make none, and it takes long to load, so import this file lazily.
// world/real/certificates.ts is a second, small writer. Its callers, such as Helm's template functions, need the result
// at once, and this library signs only with promises. That writer can't replace the library either: the signer of
// CertificateSigningRequests needs any subject, key usage and kind of name, and we don't want to encode those ourselves.
import 'reflect-metadata'; // must be imported before @peculiar/x509
import { webcrypto } from 'node:crypto';
import { cryptoProvider } from '@peculiar/x509';

cryptoProvider.set(webcrypto);

export * from '@peculiar/x509';
