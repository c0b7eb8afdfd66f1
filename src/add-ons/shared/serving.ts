import type { Process } from '../../linux/kernel/index.ts';
import type { HttpResponse } from '../../linux/lib/index.ts';
import type { TlsIdentity } from '../../platform/index.ts';
import { readText } from '../../images/apps/index.ts';

/** A response with a value as JSON. */
export function jsonResponse(value: unknown, status = 200): HttpResponse {
  return { status, headers: [['Content-Type', 'application/json']], body: `${JSON.stringify(value)}\n` };
}

/** Makes a key and a certificate for these names and addresses. The certificate is its own authority. */
export async function makeIdentity(process: Process, hosts: readonly string[]): Promise<TlsIdentity> {
  const { tls } = process.system.host;
  const keyPem = await process.block(tls.makeKey());
  const subject = [['O', 'Drydock']] as const;
  return { keyPem, certificatePem: tls.makeCertificate({ keyPem, subject, alternativeNames: hosts, days: 3650 }) };
}

/** Reads a small file, such as a key. Throws Go's error if it is missing. */
export function readRequiredFile(process: Process, path: string): string {
  const content = readText(process, process.path(path));
  if (content === undefined) throw new Error(`open ${path}: no such file or directory`);
  return content;
}
