import { flag } from '../../shared/index.ts';
import { shortId } from '../../../formats/index.ts';
import { type Docker, dockerCommand } from '../docker-command.ts';
import { readImageName } from '../input/parse-flag-values.ts';
import { filtersQuery, listFlags, printRows } from '../output/format-rows.ts';
import { decimalSize, ellipsis, timeAgo, utcTime } from '../output/human-units.ts';

interface ListedImage {
  readonly Id: string;
  readonly RepoTags: readonly string[] | null;
  readonly RepoDigests: readonly string[] | null;
  readonly Created: number;
  readonly Size: number;
}

interface HistoryStep extends Pick<ListedImage, 'Id' | 'Created' | 'Size'> {
  readonly CreatedBy: string;
  readonly Comment?: string;
}

interface SearchResult {
  readonly name: string;
  readonly description: string;
  readonly star_count: number;
  readonly is_official: boolean;
}

const none = '<none>';
const { filter, quiet, ...formatFlags } = listFlags;
const cut = (text: string, isWhole: boolean) => ellipsis(text, isWhole ? Infinity : 45);
const ageOf = ({ machine }: Docker, seconds: number) => (seconds > 0 ? timeAgo(seconds, machine.clock.nowMs()) : 'N/A');

export const imagesCommand = dockerCommand({
  summary: 'List images',
  usage: '[REPOSITORY[:TAG]]',
  flags: {
    ...listFlags,
    all: flag.boolean('Show all images (default hides intermediate images)', { short: 'a' }),
    digests: flag.boolean('Show digests'),
  },
  async run(docker, { filter, all, 'no-trunc': noTrunc, digests, format, quiet }, names) {
    const filters = filtersQuery([...filter, ...names.map((name) => `reference=${name}`)]);
    const images = await docker.engine.get<readonly ListedImage[]>('/images/json', { all, filters });
    const rows = images.flatMap((image) =>
      namesOf(image).map((name) => ({
        fields: {
          ...name,
          ID: noTrunc ? image.Id : shortId(image.Id),
          CreatedSince: ageOf(docker, image.Created),
          CreatedAt: utcTime(image.Created),
          Size: decimalSize(image.Size),
        },
      })),
    );
    const columns = `Repository Tag${digests ? ' Digest' : ''} ID CreatedSince Size`;
    const layout = { type: 'formatter.imageContext', columns, headings: { ID: 'IMAGE ID', CreatedSince: 'CREATED' } };
    await printRows(docker, layout, { format, quiet }, rows);
  },
});

export const historyCommand = dockerCommand({
  summary: 'Show the history of an image',
  usage: 'IMAGE',
  flags: { ...formatFlags, quiet },
  async run(docker, { 'no-trunc': noTrunc, format, quiet }, [name]) {
    const rows = (await docker.engine.get<readonly HistoryStep[]>(`/images/${name}/history`)).map((step) => ({
      fields: {
        ID: noTrunc ? step.Id : shortId(step.Id),
        CreatedSince: ageOf(docker, step.Created),
        CreatedAt: new Date(step.Created * 1000).toISOString().replace('.000', ''),
        CreatedBy: cut(step.CreatedBy.replaceAll('\t', ' '), noTrunc),
        Size: decimalSize(step.Size),
        Comment: step.Comment ?? '',
      },
    }));
    const columns = 'ID CreatedSince CreatedBy Size Comment';
    const layout = { type: 'image.historyContext', columns, headings: { ID: 'IMAGE', CreatedSince: 'CREATED' } };
    await printRows(docker, layout, { format, quiet }, rows);
  },
});

export const searchCommand = dockerCommand({
  summary: "Search the lab's registry for images",
  usage: 'TERM',
  flags: { ...formatFlags, filter, limit: flag.integer('Max number of search results') },
  async run(docker, { limit, filter, 'no-trunc': noTrunc, format }, [term]) {
    const query = { term, limit: limit || undefined, filters: filtersQuery(filter) };
    const rows = (await docker.engine.get<readonly SearchResult[]>('/images/search', query)).map((result) => ({
      fields: {
        Name: result.name,
        Description: cut(result.description.replace(/[\r\n]/g, ' '), noTrunc),
        StarCount: String(result.star_count),
        IsOfficial: result.is_official ? '[OK]' : '',
      },
    }));
    const columns = 'Name Description StarCount IsOfficial';
    const layout = {
      type: 'registry.searchContext',
      columns,
      headings: { StarCount: 'STARS', IsOfficial: 'OFFICIAL' },
    };
    await printRows(docker, layout, { format }, rows);
  },
});

/** An image has a line for each tag, and for each repository that knows it only by its digest. */
function namesOf(image: ListedImage): readonly Record<'Repository' | 'Tag' | 'Digest', string>[] {
  const read = (names: readonly string[] | null) =>
    (names ?? []).filter((name) => !name.startsWith(none)).map(readImageName);
  const tags = read(image.RepoTags);
  const digests = read(image.RepoDigests);
  const all = [...tags, ...digests.filter(({ familiar }) => !tags.some((tagged) => tagged.familiar === familiar))];
  if (all.length === 0) return [{ Repository: none, Tag: none, Digest: none }];
  return all.map(({ familiar, tag = none }) => ({
    Repository: familiar,
    Tag: tag,
    Digest: digests.find((other) => other.familiar === familiar)?.digest ?? none,
  }));
}
