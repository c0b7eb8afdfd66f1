// These functions are pure, so the simulated world uses them too.

/** Compresses at gzip's fastest level. */
export function gzipQuickly(bytes: Uint8Array): Uint8Array {
  return process.getBuiltinModule('node:zlib').gzipSync(bytes, { level: 1 });
}

/** Only for bytes that the lab has compressed itself, because the result has no limit. Throws if they are damaged. */
export function gunzipTrusted(bytes: Uint8Array): Uint8Array {
  return process.getBuiltinModule('node:zlib').gunzipSync(bytes);
}
