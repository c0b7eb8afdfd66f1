export { startCertificateApprover } from './approver.ts';
export { startCertificateCleaner } from './cleaner.ts';
export { type CertificateSigner, certificateSigning } from './signing.ts';
