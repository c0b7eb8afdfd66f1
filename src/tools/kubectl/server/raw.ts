import { CommandError } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';

/**
 * Sends a request to a path, with a file as its body if one is given (- means stdin). Prints the answer unchanged.
 * Kubernetes: kubectl/pkg/rawhttp.
 */
export async function sendRaw(
  kubectl: Kubectl,
  method: 'GET' | 'POST' | 'PUT' | 'DELETE',
  path: string,
  filename?: string,
): Promise<void> {
  if (!path.startsWith('/') && !/^https?:/.test(path))
    throw new CommandError(`--raw must be a valid URL path: parse ${JSON.stringify(path)}: invalid URI for request`);
  const { files, input, output } = kubectl.machine;
  const body =
    filename === undefined ? undefined : filename === '-' ? await input.readAll() : await files.read(filename);
  const answer = await kubectl.api.open(method, path, { body });
  for await (const chunk of answer.body) await output.write(chunk);
}
