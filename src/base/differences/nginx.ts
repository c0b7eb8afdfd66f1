import { serverText } from '../server-text.ts';
import { refused, repeatedNote, would, type Table } from './difference.ts';

/** Found by nginx and its entrypoint. `located` adds the place in the configuration to a text. */
export const nginxDifferences = {
  unsupported: (name: string) => refused(serverText('the lab\'s nginx does not support "{0}"', name)),
  sourcedScript: (path: string) =>
    refused(serverText("the lab's nginx can't source {0}. Set its variables in the container's environment.", path)),

  ignoredDirective: (name: string, located: Locate) =>
    repeatedNote(
      serverText(
        '{0}. On a real cluster this would take effect.',
        located(serverText('the lab\'s nginx ignores "{0}"', name)),
      ),
    ),
  emptyLogVariables: (names: readonly string[]) =>
    repeatedNote(
      serverText("the lab's nginx leaves ${0} empty. On a real cluster this would have a value.", names.join(', $')),
    ),
  upgradeOverHttp10: (located: Locate) =>
    repeatedNote(
      serverText(
        '{0}. On a real cluster this would use HTTP/1.0, which many WebSocket servers refuse.',
        located('Upgrade without "proxy_http_version 1.1"'),
      ),
    ),
  // The original starts with any address, and each cluster has its own for DNS.
  otherResolver: (address: string, located: Locate) =>
    repeatedNote(
      serverText(
        '{0}. On a real cluster this would not find the names of Services.',
        located(serverText("the lab's nginx asks the container's DNS server, not the resolver {0}", address)),
      ),
    ),
  ipv6Localhost: (port: number) =>
    would(
      'wget localhost',
      serverText(
        'often be refused: Alpine\'s wget takes localhost for ::1. Call 127.0.0.1, or add "listen [::]:{0};"',
        port,
      ),
    ),
} satisfies Table;

type Locate = (text: string) => string;
