import { readElement, readElements } from '../../../base/index.ts';

/** The DER of a valid certificate's subject. Go's clients need exactly these bytes as the issuer of what it signs. */
export function certificateSubject(certificate: Uint8Array): Uint8Array {
  return certificateField(certificate, 4);
}

/** The DER of a valid certificate's issuer. */
export function certificateIssuer(certificate: Uint8Array): Uint8Array {
  return certificateField(certificate, 2);
}

/** The DER of a valid certificate's public key. */
export function certificatePublicKey(certificate: Uint8Array): Uint8Array {
  return certificateField(certificate, 5);
}

/** After the optional version come serial number, algorithm, issuer, validity, subject and key. RFC 5280, 4.1. */
function certificateField(certificate: Uint8Array, index: number): Uint8Array {
  const fields = readElements(readElement(readElement(certificate).element.content).element.content);
  return fields[fields[0]?.tag === 0xa0 ? index + 1 : index]?.bytes as Uint8Array;
}
