import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { readFacts } from '../../scripts/facts/read-facts.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const boats = readFileSync(path.join(import.meta.dirname, 'testdata', 'boats.go'), 'utf8');

function writeCheckout(source: string, modules = ''): string {
  const checkout = temporaryFolder();
  const files = {
    'api/boats/v1/types.go': source,
    'api/boats/v1/types_test.go': 'type InTest string',
    'api/boats/v1beta1/types.go': 'type InBeta string',
    'apimachinery/pkg/apis/meta/v1/types.go': 'const Nothing = "None"\ntype Time struct{}',
    'apiextensions-apiserver/pkg/apis/apiextensions/v1/types.go': 'type Empty struct{}',
    'kube-aggregator/pkg/apis/apiregistration/v1/types.go': 'type Names []string',
  };
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(checkout, modules, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  return checkout;
}

it.each([
  ['four modules in one folder', boats, ''],
  ['kubernetes/kubernetes with CRLF', boats.replaceAll('\n', '\r\n'), 'staging/src/k8s.io'],
])('reads the stable types of %s', (_, source, modules) => {
  const mergedList = { listType: 'map', listMapKeys: ['kind', 'sail'], patchStrategy: 'merge', patchMergeKey: 'kind' };
  expect(readFacts(writeCheckout(source, modules))).toEqual({
    types: {
      'io.k8s.api.boats.v1.Boat': [
        [null, 'metav1.TypeMeta', 0, { inline: true }],
        ['metadata', 'metav1.ObjectMeta', 1],
        ['rig', '*Rig', 2, { default: '"Ketch"', written: true }],
        ['drives', '[]Drive', 14, { ...mergedList, required: true }],
        ['cargo', 'map[string]any', 0, { mandatory: true, mapType: 'atomic' }],
      ],
      'io.k8s.api.boats.v1.Drive': [
        ['kind', 'string', 0, { required: true }],
        ['sail', 'int32', 0, { default: '0' }],
      ],
      'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.Empty': [],
    },
    aliases: {
      'io.k8s.api.boats.v1.FormerRig': 'Rig',
      'io.k8s.api.boats.v1.Rig': 'string',
      'io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.Names': '[]string',
    },
    enums: { 'io.k8s.api.boats.v1.FormerRig': [], 'io.k8s.api.boats.v1.Rig': ['Ketch', 'None', 'v1.example//sloop'] },
    unions: { 'io.k8s.api.boats.v1.Drive': ['kind', { sail: 'SailArea' }] },
    atomicStructs: ['io.k8s.api.boats.v1.Boat'],
  });
});

it.each([
  ['a missing module', '', 'There are no Go types in'],
  ['a group of types', 'type (\n\tA string\n)', 'types.go:1: unsupported declaration: type ('],
  ['two fields in one line', 'type A struct {\n\tB, C int\n}', 'types.go:2: unsupported declaration: B, C int'],
  ['a cut file', 'type A struct {\n', 'types.go: the last struct has no end'],
  ['an empty enum', '// +enum\ntype A string', 'v1.A: the enum has no constants'],
  ['a computed value', boats.replace('"Ketch"', '"a" + "b"'), `v1.Boat: can't evaluate "a" + "b"`],
])('rejects %s', (_, source, error) => {
  expect(() => readFacts(writeCheckout(source))).toThrow(error);
});
