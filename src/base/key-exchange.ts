/**
 * The option `ecdhCurve` for a TLS server, given `process.versions.openssl`. By default, Node.js 24.21 makes a client
 * without ML-KEM start its handshake again with P-384, which costs both sides several times the CPU of X25519. Groups
 * that are joined by colons rank the same, so the server takes the key that the client has sent.
 */
export function keyExchangeGroups(opensslVersion: string): string {
  const [major = 0, minor = 0] = opensslVersion.split('.').map(Number);
  // Older versions and Electron's BoringSSL prefer X25519 anyway. `?` skips a group that a build lacks.
  return major > 3 || (major === 3 && minor >= 5) ? '?X25519MLKEM768:?X25519:P-256:P-384:P-521' : 'auto';
}
