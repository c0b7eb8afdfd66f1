import { encodeBase64, hashSync } from 'bcryptjs';
import { decodeExactText, serverText } from '../../../base/index.ts';

/** The version and the cost of Go's bcrypt.GenerateFromPassword with DefaultCost. */
const prefix = '$2a$10$';

/** The hash of a password of at most 72 bytes, with a salt of 16. Throws if it is not UTF-8: bcryptjs takes strings. */
export function bcrypt(password: Uint8Array, salt: Uint8Array): string {
  const text = decodeExactText(password);
  if (text === undefined) throw new Error(serverText('Drydock can only hash a password that is valid UTF-8'));
  return hashSync(text, prefix + encodeBase64(salt, salt.length));
}
