import type { FlagUse } from '../../../lib/command/index.ts';

/** What genrsa and genpkey make. */
export interface KeySettings {
  /** Such as `rsa:2048` or `EC`. */
  readonly algorithm: string;
  readonly keyOptions: readonly string[];
  readonly outPath: string | undefined;
}

/** What req and x509 share. Values are as typed, and are checked only where they are used. */
export interface CommonSettings {
  readonly inPath: string | undefined;
  readonly outPath: string | undefined;
  readonly printsPem: boolean;
  readonly digest: string | undefined;
  readonly days: string | undefined;
  readonly serial: string | undefined;
  readonly extensionSection: string | undefined;
}

/** The command line of req. */
export interface ReqSettings extends CommonSettings {
  readonly isNew: boolean;
  readonly isSelfSigned: boolean;
  readonly configPath: string | undefined;
  readonly key: ReqKey;
  readonly subject: string | undefined;
  readonly isUtf8: boolean;
  readonly isBatch: boolean;
  readonly addedExtensions: readonly string[];
  readonly verifies: boolean;
  readonly shown: ReadonlySet<'pubkey' | 'text' | 'subject'>;
  /** The given flags that need -x509. */
  readonly certificateFlags: readonly FlagUse<string>[];
  /** The given flags that need -new or -x509. */
  readonly creationFlags: readonly FlagUse<string>[];
}

/** The key that req reads from `path`, or else makes. */
export interface ReqKey {
  readonly path: string | undefined;
  readonly algorithm: string;
  readonly keyOptions: readonly string[];
  readonly outPath: string | undefined;
  /** The first given flag that is only for a new key. */
  readonly ignoredFlag: string | undefined;
}

/** What x509 can print of a certificate. */
export type CertificateField =
  'text' | 'subject' | 'issuer' | 'startdate' | 'enddate' | 'dates' | 'serial' | 'fingerprint' | 'pubkey' | 'ext';

/** The command line of x509. */
export interface X509Settings extends CommonSettings {
  readonly signsRequest: boolean;
  readonly authorityPath: string | undefined;
  readonly ownKeyPath: string | undefined;
  readonly authorityKeyPath: string | undefined;
  readonly serialPath: string | undefined;
  readonly createsSerial: boolean;
  readonly extensionPath: string | undefined;
  readonly copyMode: string;
  /** Each field once, with the value of its flag. */
  readonly shown: ReadonlyMap<CertificateField, string>;
  /** The given flags that need -CA. */
  readonly authorityFlags: readonly FlagUse<string>[];
}
