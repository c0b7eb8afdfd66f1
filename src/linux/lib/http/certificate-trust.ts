import { decodeText } from '../../../base/index.ts';
import { formatCalendar } from '../strftime.ts';
import { FileError } from '../../kernel/files/inodes.ts';
import type { Process } from '../../kernel/process/process.ts';

/** OpenSSL's numbers and texts for the reasons not to trust a certificate. */
const distrusts: Readonly<Record<string, readonly [number, string]>> = {
  CERT_SIGNATURE_FAILURE: [7, 'certificate signature failure'],
  CERT_NOT_YET_VALID: [9, 'certificate is not yet valid'],
  CERT_HAS_EXPIRED: [10, 'certificate has expired'],
  DEPTH_ZERO_SELF_SIGNED_CERT: [18, 'self-signed certificate'],
  SELF_SIGNED_CERT_IN_CHAIN: [19, 'self-signed certificate in certificate chain'],
  INVALID_PURPOSE: [26, 'unsuitable certificate purpose'],
};
/** A system's bundle has about 220 KiB. */
const pemBytesMax = 4 * 1024 * 1024;

/** The number and the text for `TlsConnection.distrust`. */
export function describeDistrust(code: string | undefined): readonly [number, string] {
  return code === undefined ? [0, 'ok'] : (distrusts[code] ?? [20, 'unable to get local issuer certificate']);
}

/** A time of a certificate as OpenSSL writes it. */
export function certificateTime(timeMs: number): string {
  return formatCalendar('%b %e %H:%M:%S %Y GMT', timeMs);
}

/** The text of a file with keys or certificates. Undefined if it can't be read, or is too large. */
export function readPemFile(process: Process, path: string): string | undefined {
  try {
    const bytes = process.system.files.readFile(process.path(path));
    return bytes.length > pemBytesMax ? undefined : decodeText(bytes);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return undefined;
  }
}
