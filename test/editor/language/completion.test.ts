import { describe, expect, it } from 'vitest';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';
import { accept, completions, manifest, open } from './check.ts';

const check = (marked: string, expected: readonly string[]) => expect(completions(marked)).toEqual(expected);

describe('completions', () => {
  it('offers required fields first, without those that are there', () =>
    check(manifest('Deployment', 'spec:\n  replicas: 1\n  |\n'), ['selector', 'template', 'paused', 'strategy']));
  it('offers fields while a word is half typed', () =>
    check(manifest('Pod', 'spec:\n  hostN|\n'), ['containers', 'restartPolicy', 'hostNetwork', 'nodeSelector']));
  it('offers fields after the dash of an item', () =>
    check(manifest('Pod', 'spec:\n  containers:\n    - |\n'), [
      'name',
      'command',
      'image',
      'ports',
      'resources',
      'env',
      'imagePullPolicy',
    ]));
  it('offers items below the key of a list', () =>
    check(manifest('Pod', 'spec:\n  containers:\n    |\n'), [
      '- name',
      '- command',
      '- image',
      '- ports',
      '- resources',
      '- env',
      '- imagePullPolicy',
    ]));
  it('offers fields in the middle of an item', () =>
    check(manifest('Pod', 'spec:\n  containers:\n    - name: a\n      |\n      image: b\n'), [
      'command',
      'ports',
      'resources',
      'env',
      'imagePullPolicy',
    ]));
  it('offers top-level fields without status', () => check(manifest('Pod', '|\n'), ['spec']));
  it('offers the values of an enumeration', () =>
    check(manifest('Pod', 'spec:\n  restartPolicy: |\n'), ['Always', 'OnFailure', 'Never']));
  it('offers true and false', () => check(manifest('Pod', 'spec:\n  hostNetwork: t|\n'), ['true', 'false']));
  it('offers apiVersions that have the kind', () => check('apiVersion: |\nkind: Deployment\n', ['apps/v1']));
  it('offers the kinds of the apiVersion', () => check('apiVersion: v1\nkind: |\n', ['ConfigMap', 'Pod']));
  it('offers the header where only a kind stands', () => check('kind: Pod\n|\n', ['apiVersion', 'metadata']));
  it('offers whole manifests in an empty document', () => {
    const found = completions(`${manifest('Pod', '')}---\n|`);
    expect(found.slice(0, 4)).toEqual(['apiVersion', 'kind', 'ConfigMap', 'CronJob']);
  });
  it('offers the names of other manifests, which Enter does not accept', () => {
    const pod = manifest('Pod', 'spec:\n  volumes:\n  - configMap:\n      name: w|\n');
    const { workspace, offset } = open(`${manifest('ConfigMap', '')}---\n${pod}`, loadApiSchema());
    expect(workspace.complete('a.yaml', offset)).toMatchObject([{ label: 'web', kind: 'name' }]);
  });
  it('stays out of other YAML', () => check('services:\n  web:\n    |\n', []));
  it('stays out of block scalars', () =>
    check(
      manifest('ConfigMap', `${'data:\n  a: |\n'.replace('|', '!')}  b: 1\n`)
        .replace('!', '\u007c-\n    te')
        .replace('te\n', 'te|\n')
        .replace('\u007c-', '>-'),
      [],
    ));
  it('stays out of comments', () => check(manifest('Pod', 'spec:\n  # hostN|\n'), []));
  it('stays out of maps with free keys', () => check(manifest('ConfigMap', 'data:\n  |\n'), []));

  it('writes a list with its first dash', () =>
    expect(accept(manifest('Pod', 'spec:\n  cont|\n'), 'containers')).toBe(
      manifest('Pod', 'spec:\n  containers:\n    - \n'),
    ));
  it('goes on below an object’s key', () =>
    expect(accept(manifest('Deployment', 'spec:\n  tem|\n'), 'template')).toBe(
      manifest('Deployment', 'spec:\n  template:\n    \n'),
    ));
  it('leaves the value of a field to the learner', () =>
    expect(accept(manifest('Pod', 'spec:\n  |\n'), 'restartPolicy')).toBe(
      manifest('Pod', 'spec:\n  restartPolicy: \n'),
    ));
  it('indents below a field that follows a dash', () =>
    expect(accept(manifest('Pod', 'spec:\n  containers:\n  - res|\n'), 'resources')).toBe(
      manifest('Pod', 'spec:\n  containers:\n  - resources:\n      \n'),
    ));
  it('replaces the name of a field that has a value', () =>
    expect(accept(manifest('Pod', 'spec:\n  host|Net: true\n'), 'hostNetwork')).toBe(
      manifest('Pod', 'spec:\n  hostNetwork: true\n'),
    ));
  it('replaces a value', () =>
    expect(accept(manifest('Pod', 'spec:\n  restartPolicy: Al|ways # keep\n'), 'Never')).toBe(
      manifest('Pod', 'spec:\n  restartPolicy: Never # keep\n'),
    ));
});

it('knows the fields of a kind whose apiVersion is still to be typed', () => {
  expect(completions('kind: Pod\nmetadata:\n  |\n')[0]).toBe('name');
  expect(completions('kind: Pod\nspec:\n  |\n')[0]).toBe('containers');
});

describe('in quotes and flow collections', () => {
  const pod = (spec: string) => manifest('Pod', `spec:${spec}\n`);

  it.each([
    ['\n  restartPolicy: "Al|"', '"Always"', '\n  restartPolicy: "Always"'],
    ["\n  restartPolicy: 'N| # why", "'Never'", "\n  restartPolicy: 'Never' # why"],
    [' {restartPolicy: |, hostNetwork: true}', 'Never', ' {restartPolicy: Never, hostNetwork: true}'],
    [' {containers: [{name: "a}", im|', 'image', ' {containers: [{name: "a}", image: '],
    [' {containers: [{im|ge: a:1}]}', 'image', ' {containers: [{image: a:1}]}'],
    [' {con|}', 'containers', ' {containers: [$0]}'],
    [' {"node|"}', '"nodeSelector"', ' {"nodeSelector": {$0}}'],
    [' {"restartPolicy":"|"}', '"Never"', ' {"restartPolicy":"Never"}'],
    [' { # [\r\n  h|\r\n  containers: []\r\n}', 'hostNetwork', ' { # [\r\n  hostNetwork: \r\n  containers: []\r\n}'],
    ['\n  nodeSelector: {a: b}\n  con|', 'containers', '\n  nodeSelector: {a: b}\n  containers:\n    - '],
  ])('completes %j', (spec, label, expected) => expect(accept(pod(spec), label)).toBe(pod(expected)));

  it('leaves out the fields on both sides', () =>
    check(pod(' {containers: [], |, hostNetwork: true}'), ['restartPolicy', 'nodeSelector']));

  it.each([
    '\n  hostNetwork: "t|"',
    '\n  restartPolicy: "Always"|',
    ' {containers: {|}}',
    ' {hostNetwork: true}|',
    ' {hostNetwork: true, # |',
    ' "{|}"',
    ' >\n  {|}',
  ])('offers nothing in %j', (spec) => check(pod(spec), []));

  it('leaves Enter to end the line after a closing quote', () => {
    const { workspace, offset } = open('apiVersion: apps/v1\nkind: "Dep|');
    expect(workspace.complete('a.yaml', offset)).toMatchObject([{ label: '"Deployment"', kind: 'name' }]);
  });
});
