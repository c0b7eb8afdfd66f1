import { readTypedLine } from '../../../formats/index.ts';
import { ownWords } from '../command-line.ts';
import type { NamedKind, Selection } from './selection.ts';

/** What one command of a lesson does with objects. Where its words don't tell, it may make or remove any. */
export interface CommandEffects {
  readonly needs?: readonly Selection[];
  readonly makes?: readonly Selection[];
  readonly removes?: readonly Selection[];
  /** The paths after `-f`. */
  readonly appliedPaths?: readonly string[];
  readonly deletedPaths?: readonly string[];
}

const anything: readonly Selection[] = [{}];
/** What a chart or a kustomization usually has. */
const anyApp: readonly Selection[] = [{ exceptKind: 'Pod' }];
const dockerKinds = ['DockerContainer', 'DockerImage'];
const madeKindByVerb: ReadonlyMap<string, string> = new Map([
  ['run', 'Pod'],
  ['expose', 'Service'],
  ['autoscale', 'HorizontalPodAutoscaler'],
]);

/** Reads each command of a line. */
export function readCommandEffects(line: string, kinds: readonly NamedKind[]): readonly CommandEffects[] {
  return readTypedLine(line).flatMap(({ words }): readonly CommandEffects[] => {
    const [program] = words;
    if (program === 'docker') return [readDocker(words)];
    if (program === 'kubectl' || program === 'k') {
      const own = ownWords(words);
      return [readKubectl(own, kinds), { needs: [servicesIn(words.slice(own.length).join(' '))] }];
    }
    if (hasAny(words, 'uninstall', 'delete', 'DELETE', '-XDELETE', 'restore')) return [{ removes: anything }];
    if (program === 'helm') return hasAny(words, 'install', 'upgrade', 'rollback') ? [{ makes: anyApp }] : [];
    return program === 'curl' || program === 'wget' ? [{ needs: [servicesIn(words.join(' '))] }] : [];
  });
}

/** The Services that a URL or a line of a shell may call. */
export const servicesIn = (text: string): Selection => ({ kinds: ['Service'], names: text.split(/[^\w-]+/) });

function readKubectl(words: readonly string[], all: readonly NamedKind[]): CommandEffects {
  const kindsIn = (parts: readonly string[]): readonly string[] =>
    all.filter((kind) => parts.some((part) => isNameOf(kind, part))).map(({ kind }) => kind);
  const parts = splitWords(words);
  const operands = splitWords(words.filter((word) => !word.startsWith('-')));
  const paths = valuesOf(words, '-f', '--filename');
  const [labelSelector] = valuesOf(words, '-l', '--selector');
  const hasUnknownInput = paths.includes('-') || valuesOf(words, '-k', '--kustomize').length > 0;

  if (hasAny(words, '--prune')) return { removes: anything };
  if (hasAny(words, 'drain')) return { removes: [{ kinds: ['Pod'] }] };
  if (hasAny(words, 'delete') && !hasAny(words, 'can-i')) {
    const kinds = operands.includes('all') ? undefined : kindsIn(operands);
    const names = labelSelector !== undefined || hasAny(parts, '--all', '--field-selector') ? undefined : operands;
    return { removes: hasUnknownInput ? anything : [{ kinds, names, labelSelector }], deletedPaths: paths };
  }

  const named = kindsIn(parts.map((part) => part.replace(/^--/, ''))); // as in --role=reader
  const kinds = named.length === 0 ? ['Pod', 'Node'] : named;
  const needs = [{ kinds, names: parts }, ...(labelSelector === undefined ? [] : [{ kinds, labelSelector }])];
  if (hasAny(words, 'apply', 'create', 'replace')) {
    const makes = hasUnknownInput ? anyApp : [{ kinds: kindsIn(operands), names: operands }];
    return { needs, makes, appliedPaths: paths };
  }
  const names = valuesOf(words, '--name');
  const madeKinds = words.flatMap((word) => madeKindByVerb.get(word) ?? []);
  return { needs, makes: [{ kinds: madeKinds, names: names.length > 0 ? names : operands }] };
}

function readDocker(words: readonly string[]): CommandEffects {
  const verbs = words.slice(1, 3);
  if (hasAny(words, 'down', 'prune')) return { removes: [{ kinds: dockerKinds }] };
  if (hasAny(verbs, 'compose')) return hasAny(words, 'up') ? { makes: [{ kinds: dockerKinds }] } : {};
  // Stopping removes a container that was started with --rm.
  if (hasAny(verbs, 'rm', 'rmi', 'rename', 'stop', 'kill')) {
    const kind = hasAny(verbs, 'rmi', 'image') ? 'DockerImage' : 'DockerContainer';
    return { removes: [{ kinds: [kind], names: words.some((word) => word.includes('$')) ? undefined : words }] };
  }
  if (hasAny(verbs, 'build')) return { makes: [{ kinds: ['DockerImage'], names: valuesOf(words, '-t', '--tag') }] };
  const made: Selection = hasAny(verbs, 'tag', 'commit')
    ? { kinds: ['DockerImage'], names: words.slice(-1) }
    : { kinds: ['DockerContainer'], names: valuesOf(words, '--name') };
  return hasAny(verbs, 'pull') ? {} : { needs: [{ kinds: dockerKinds, names: words }], makes: [made] };
}

const hasAny = (words: readonly string[], ...wanted: readonly string[]): boolean =>
  words.some((word) => wanted.includes(word));

/** Takes `deployment/web`, `pods,services` and `--role=reader` apart. */
const splitWords = (words: readonly string[]): readonly string[] => words.flatMap((word) => word.split(/[/,=:]/));

const isNameOf = ({ kind, resource, shortNames = [] }: NamedKind, word: string): boolean =>
  [kind.toLowerCase(), resource, ...shortNames].includes(word.toLowerCase().split('.')[0] ?? '');

function valuesOf(words: readonly string[], ...flags: readonly string[]): readonly string[] {
  return words.flatMap((word, at) => {
    const [flag = '', ...value] = word.split('=');
    if (!flags.includes(flag)) return [];
    return value.length > 0 ? value.join('=') : (words[at + 1] ?? []);
  });
}
