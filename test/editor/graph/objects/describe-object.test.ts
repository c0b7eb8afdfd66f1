import { expect, it } from 'vitest';
import { detailOf } from '../../../../src/editor/graph/objects/describe-object.ts';

it('the box of an Ingress names a host without paths only if a default backend serves it', () => {
  const rules = [{ host: 'menu.localhost' }, { http: { paths: [{ path: '/menu' }] } }];
  expect(detailOf({ spec: { rules } }, 'Ingress')).toBe('/menu');
  expect(detailOf({ spec: { rules, defaultBackend: {} } }, 'Ingress')).toBe('menu.localhost');
});
