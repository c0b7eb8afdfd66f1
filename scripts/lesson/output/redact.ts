/** Credentials, each with what the book shows in its place. */
const credentials: readonly (readonly [RegExp, string])[] = [
  [/(?<=-----BEGIN [A-Z ]*PRIVATE KEY-----)[^-]+/g, '\n…\n'],
  [/\bLS0tLS1CRUdJTi[\w+/=]+/g, 'LS0tLS1CRUdJTi…'], // PEM in base64, as in a kubeconfig
  [/\beyJ[\w-]+\.[\w-]+\.[\w-]+/g, 'eyJhbGciOi…'], // a service account's token
  [/(?<![\w./-])([a-z\d]{6})\.[a-z\d]{16}(?![\w./-])/g, '$1.0123456789abcdef'], // a bootstrap token's secret half
  [/(?<=--certificate-key[ =]|certificate key:\s+)[\da-f]{64}/g, '…'],
];

/** Replaces credentials, and the computer's folders with their names in the book. Put inner folders first. */
export function redact(text: string, folders: ReadonlyMap<string, string>): string {
  let result = text;
  for (const [folder, name] of folders)
    for (const spelling of [folder, folder.replaceAll('\\', '/')]) result = result.replaceAll(spelling, name);
  return credentials.reduce((rest, [pattern, standIn]) => rest.replace(pattern, standIn), result);
}
