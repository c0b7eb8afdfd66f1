/**
 * The reason in a TLS error of Node.js, in OpenSSL's words, such as `wrong version number`. Electron has BoringSSL, which
 * writes `WRONG_VERSION_NUMBER`. Undefined if the message does not come from either library.
 */
export function sslReason(message: string): string | undefined {
  // Both put a code in front of the reason, and a place in their source behind it.
  return /SSL routines:[^:]*:([^:]+)/.exec(message)?.[1]?.trim().toLowerCase().replaceAll('_', ' ');
}
