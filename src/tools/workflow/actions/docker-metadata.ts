import { workflowText } from '../../../base/index.ts';
import type { GitHubContext } from '../run/run.ts';
import { type Action, linesOf } from './action.ts';

const usualRules = 'type=schedule\ntype=ref,event=branch\ntype=ref,event=tag\ntype=ref,event=pr';
/** The first tag is the image's version. */
const priorities = ['edge', 'ref', 'raw', 'sha'];
/** These make tags only from a git tag or a schedule, and a run in the lab is about a branch. */
const otherTypes = ['schedule', 'semver', 'pep440', 'match'];

/** docker/metadata-action: tags and labels for an image. */
export const metadata: Action = {
  inputs: 'images tags labels flavor github-token',
  async run({ run, log }, input) {
    const { github } = run.contexts;
    const rules = linesOf(input('tags') || usualRules)
      .filter((line) => !line.startsWith('#'))
      .map(fieldsOf);
    const rank = (rule: Rule) => priorities.indexOf(rule.get('type') ?? 'raw');
    const names = rules.sort((a, b) => rank(a) - rank(b)).flatMap((rule) => tagOf(rule, github) ?? []);
    if (/latest=true/.test(input('flavor'))) names.push('latest');
    if (/prefix|suffix/.test(input('flavor')))
      log.annotate('warning', workflowText('In the lab, flavor has no prefix and no suffix.'));
    const images = linesOf(input('images').toLowerCase());
    const tags = images.flatMap((image) => [...new Set(names)].map((name) => `${image}:${name}`)).join('\n');
    const version = names[0] ?? '';
    const facts = { revision: github.sha, source: `https://github.com/${github.repository}`, version };
    const labels = Object.entries(facts).map(([name, value]) => `org.opencontainers.image.${name}=${value}`);
    log.say(tags);
    log.outputs
      .set('tags', tags)
      .set('version', version)
      .set('labels', [...labels, ...linesOf(input('labels'))].join('\n'));
  },
};

type Rule = ReadonlyMap<string, string>;

function fieldsOf(line: string): Rule {
  const pairs = line.split(',').map((field) => field.trim().split(/=(.*)/, 2));
  return new Map(pairs.map(([name = '', value]) => (value === undefined ? ['value', name] : [name, value])));
}

function tagOf(rule: Rule, { sha, ref_name: branch }: GitHubContext): string | undefined {
  const type = rule.get('type') ?? 'raw';
  const known: Readonly<Record<string, string>> = { branch, sha: sha.slice(0, 7), is_default_branch: 'true' };
  const field = (name: string, usual = '') =>
    (rule.get(name) ?? usual).replace(/\{\{\s*(.*?)\s*\}\}/g, (whole, word: string) => {
      if (!Object.hasOwn(known, word))
        throw new Error(workflowText("The lab's docker/metadata-action does not know {0}", whole));
      return known[word] as string;
    });
  if (otherTypes.includes(type) || (type === 'ref' && field('event') !== 'branch') || field('enable') === 'false')
    return undefined;
  if (!priorities.includes(type)) throw new Error(`Unknown tag type attribute: ${type}`);
  const commit = field('format') === 'long' ? sha : sha.slice(0, 7);
  const value = type === 'sha' ? commit : type === 'ref' ? branch : field('value', type === 'edge' ? type : '');
  return (field('prefix', type === 'sha' ? 'sha-' : '') + value + field('suffix')).replace(/[^\w.-]+/g, '-');
}
