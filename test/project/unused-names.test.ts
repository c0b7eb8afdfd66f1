import { expect, it } from 'vitest';
import { unusedNames } from '../../src/project/write/unused-names.ts';

it('a name is in use while a custom resource has it', async () => {
  const definition = (plural: string, scope: string) => ({
    spec: {
      group: 'example.dev',
      scope,
      names: { plural },
      versions: [
        { name: 'v0', served: false },
        { name: 'v1', served: true },
      ],
    },
  });
  const lists: Record<string, readonly object[]> = {
    '/apis/apiextensions.k8s.io/v1/customresourcedefinitions': [
      definition('gateways', 'Namespaced'),
      definition('issuers', 'Cluster'),
    ],
    '/apis/example.dev/v1/namespaces/shop/gateways': [{ spec: { secret: 'tls-a' } }],
    '/apis/example.dev/v1/issuers': [{ spec: { secret: 'tls-b' } }],
  };
  const read = async (path: string) => JSON.stringify({ items: lists[path.split('?')[0] ?? ''] ?? [] });

  expect(await unusedNames(read, ['tls-a', 'tls-b', 'tls-c'], 'shop')).toEqual(['tls-c']);
});
