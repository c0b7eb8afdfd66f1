import { rmSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { inEnglish, say } from '../../../src/base/index.ts';
import type { RunQuestion } from '../../../src/formats/messages/index.ts';
import { buildArguments } from '../../../src/project/images/build-arguments.ts';
import { choicesOfFlags } from '../../../src/project/images/image-choices.ts';
import { createLabBuilder } from '../../../src/project/clusters/lab/lab-builder.ts';
import { findOwnImages } from '../../../src/project/images/find-own-images.ts';
import { createImageHost } from '../../../src/project/images/image-host.ts';
import { planImages } from '../../../src/project/images/plan-images.ts';
import { listProjectFiles } from '../../../src/project/index.ts';
import { createFolder } from './image-project.ts';

interface Options {
  /** The flag of the choice that answers each question. Default: the last choice. */
  readonly answers?: readonly string[];
  readonly build?: readonly string[];
  readonly pull?: readonly string[];
  readonly choosesAgain?: boolean;
  readonly near?: readonly string[];
}

/** A name alone stands for a Dockerfile. The lab's Docker has built nothing, and its catalog has two images. */
function createProject(files: readonly (string | readonly [string, string])[]) {
  const texts = files.map((file) => (typeof file === 'string' ? ([file, 'FROM node'] as const) : file));
  const { root, machine, memory } = createFolder(Object.fromEntries(texts));
  const host = createImageHost(machine);
  const lab = { builds: [], userImages: [], publicImages: ['luksa/kubia:1', 'curlimages/curl'] };
  const builder = createLabBuilder(machine);
  builder.engine.get = async <T>() => lab as T;

  /** The questions with their flags, the builds as `image ← arguments`, and the notes. */
  async function pair(images: string, { answers = [], build = [], pull = [], choosesAgain, near }: Options = {}) {
    const lines: string[] = [];
    const ask = async (question: RunQuestion) => {
      const flags = question.type === 'choice' ? question.choices.map(({ flag }) => flag) : [];
      const answer = answers[lines.length];
      lines.push(`? ${flags.join(' | ')}`);
      return answer === undefined ? flags.length - 1 : flags.indexOf(answer);
    };
    const given = await choicesOfFlags(machine.files, { build: [...build], pull: [...pull] });
    const project = await listProjectFiles(machine.files, root);
    const request = { project, images: images.split(' '), memory, builder, given, choosesAgain };
    const own = await findOwnImages(machine, { ...request, near: near?.map((each) => path.join(root, each)) }, ask);
    const plan = own.type === 'found' ? await planImages(host, own) : own;
    if (plan.type !== 'planned') return [plan.type === 'failed' ? say(plan.reason, inEnglish) : plan.type];
    for (const { image, recipe } of plan.images)
      lines.push(
        `${image} ← ${buildArguments(machine.files, root, recipe, '').slice(1).join(' ').replace('--file=', '')}`,
      );
    return [...lines, ...plan.notes.map((note) => say(note, inEnglish))];
  }
  return { root, pair };
}

describe('an image is paired', () => {
  it.each([
    ['ghcr.io/me/shop/api:1.2', 'api/Dockerfile', './api'],
    ['localhost:5000/shop_api', 'api/Dockerfile', './api'],
    ['me/api-server', 'api/Dockerfile', './api'],
    ['shop-api', 'Dockerfile.api', '.'],
    ['shop-api', 'docker/api.Dockerfile', './docker'],
    ['us-docker.pkg.dev/demo/cartservice', 'src/cartservice/src/Dockerfile', './src/cartservice/src'],
    ['cartservice', 'src/cart-service/Dockerfile', './src/cart-service'],
    ['shop-user-service', 'services/user-service/Dockerfile', './services/user-service'],
    ['api', 'api/Dockerfile.prod', './api'],
    ['me/shop', 'Dockerfile', '.'],
  ])('by its name: %s with %s', async (image, file, context) => {
    const { pair } = createProject([file, 'web/Dockerfile', 'service/Dockerfile']);
    expect(await pair(`${image} redis:7 curlimages/curl`)).toEqual([`${image} ← ./${file} ${context}`]);
  });

  it('with the plain Dockerfile of its folder, in each spelling', async () => {
    const { pair } = createProject(['api/Dockerfile', 'api/Dockerfile.dev']);
    expect(await pair('api docker.io/library/api:latest')).toEqual([
      'api ← ./api/Dockerfile ./api',
      'docker.io/library/api:latest ← ./api/Dockerfile ./api',
    ]);
  });

  it('with a lone Dockerfile at the top, if it is the only own image', async () => {
    const { pair } = createProject(['Dockerfile']);
    expect(await pair('quay.io/x/any:1 postgres:16 mysql curlimages/curl')).toEqual([
      'quay.io/x/any:1 ← ./Dockerfile .',
    ]);
    expect(await pair('one two', { answers: ['--build one=Dockerfile'] })).toEqual([
      '? --build one=Dockerfile | --pull one',
      'one ← ./Dockerfile .',
    ]);
  });

  it('with the Dockerfiles around its source first', async () => {
    const { pair } = createProject(['a/api/Dockerfile', 'b/api/Dockerfile', 'b/web/Dockerfile']);
    expect(await pair('api web', { near: ['a/k8s'] })).toEqual([
      '? --build web=b/web/Dockerfile | --build web=a/api/Dockerfile | --pull web',
      'api ← ./a/api/Dockerfile ./a/api',
    ]);
  });

  it('with the context that has what it copies, also if one name is mistyped', async () => {
    const text = 'FROM node\nCOPY package.json .\nCOPY srx .';
    const { pair } = createProject([
      ['docker/Dockerfile', text],
      ['package.json', '{}'],
    ]);
    expect(await pair('any')).toEqual(['any ← ./docker/Dockerfile .']);
  });
});

describe('a public image', () => {
  it('is pulled although a folder has its name', async () => {
    const { pair } = createProject([
      'redis/Dockerfile',
      'nginx/Dockerfile',
      ['grafana/Dockerfile', 'FROM grafana/grafana:11'],
    ]);
    expect(await pair('redis:7 nginx me/shop-nginx grafana/grafana')).toEqual([
      'me/shop-nginx ← ./nginx/Dockerfile ./nginx',
      'redis:7 is a public image, so redis/Dockerfile is not built. To use that file, give the image a name of your own.',
      'grafana/grafana:latest is a public image, so grafana/Dockerfile is not built. To use that file, give the image a name of your own.',
    ]);
  });

  it.each([
    ['mysql:8', 'mysql'],
    ['lab.drydock.dev/placeholder/shop-api:1', 'api'],
    ['luksa/kubia:1', 'kubia'],
  ])('is asked about if the lab has only its own stand-in: %s', async (image, folder) => {
    const name = image.replace(/:.*/, '');
    const { pair } = createProject([`${folder}/Dockerfile`]);
    expect(await pair(image)).toEqual([`? --build ${name}=${folder}/Dockerfile | --pull ${name}`]);
  });
});

describe('Compose', () => {
  it('gives the context, the target and the arguments, and its other fields are named', async () => {
    const compose = `services:
      front:
        image: me/ui:\${TAG:-1}
        env_file: missing.env
        build: { context: ., dockerfile: build/all.Dockerfile, target: web, args: [A=$A, UNSET], shm_size: 1g }
      jobs:
        profiles: [later]
        build: { context: ., dockerfile: build/all.Dockerfile, target: jobs }`;
    const { pair } = createProject(['build/all.Dockerfile', ['compose.yaml', compose], ['.env', 'A=1']]);
    expect(await pair('me/ui:2 shop-jobs')).toEqual([
      'me/ui:2 ← ./build/all.Dockerfile --target=web --build-arg=A=1 .',
      'shop-jobs ← ./build/all.Dockerfile --target=jobs .',
      'me/ui:2 is built without these fields of the Compose file: build.shm_size',
    ]);
    expect(await pair('odd', { build: ['odd=build/all.Dockerfile#jobs'] })).toEqual([
      'odd ← ./build/all.Dockerfile --target=jobs .',
    ]);
    expect(await pair('new')).toEqual([
      '? --build new=build/all.Dockerfile#front | --build new=build/all.Dockerfile#jobs | --pull new',
    ]);
  });

  it('gives no target to a service that mounts its code', async () => {
    const compose = 'services: { vote: { build: { context: vote, target: dev }, volumes: [./vote:/app] } }';
    const { pair } = createProject(['vote/Dockerfile', ['docker-compose.yml', compose]]);
    expect(await pair('samples/app_vote')).toEqual([
      'samples/app_vote ← ./vote/Dockerfile ./vote',
      'samples/app_vote is built without these fields of the Compose file: build.target',
    ]);
  });

  it('is named if it cannot be read', async () => {
    const { pair } = createProject(['api/Dockerfile', ['compose.yaml', 'services: { api: { build: { targit: a } } }']]);
    expect(await pair('api')).toEqual([
      'api ← ./api/Dockerfile ./api',
      expect.stringMatching(/^The builds of compose.yaml are not used, because it cannot be read: .*targit/),
    ]);
  });
});

describe('an answer', () => {
  it('decides between two tags of one Dockerfile, and is remembered', async () => {
    const { pair } = createProject(['Dockerfile']);
    const questions = [
      '? --build shop:v1=Dockerfile | --pull shop:v1',
      '? --build shop:v2=Dockerfile | --pull shop:v2',
    ];
    const answers = ['--pull shop:v1', '--build shop:v2=Dockerfile'];
    expect(await pair('shop:v1 shop:v2', { answers })).toEqual([...questions, 'shop:v2 ← ./Dockerfile .']);
    expect(await pair('shop:v1 shop:v2')).toEqual(['shop:v2 ← ./Dockerfile .']);
    const change = { choosesAgain: true, answers: ['--build shop:v2=Dockerfile', '--pull shop:v2', '--yes'] };
    expect((await pair('shop:v1 shop:v2', change))[1]).toBe(questions[1]);
    expect(await pair('shop:v1 shop:v2')).toEqual([]);
  });

  it('can overrule the names when the user chooses again, and outlasts the next such choice', async () => {
    const { pair } = createProject(['api/Dockerfile', 'next/Dockerfile']);
    const answers = ['--build api=api/Dockerfile', '--build api=next/Dockerfile', '--yes'];
    const changed = ['? --yes | --build api=next/Dockerfile | --pull redis', 'api:1 ← ./next/Dockerfile ./next'];
    expect(await pair('api:1 redis:7', { choosesAgain: true, answers })).toEqual([
      '? --yes | --build api=api/Dockerfile | --pull redis',
      '? --build api=api/Dockerfile | --build api=next/Dockerfile | --pull api',
      ...changed,
    ]);
    expect(await pair('api:1 redis:7')).toEqual(changed.slice(1));
    expect(await pair('api:1 redis:7', { choosesAgain: true, answers: ['--yes'] })).toEqual(changed);
  });

  it('is not asked for again in a project without a Dockerfile', async () => {
    expect(await createProject([['a.txt', '']]).pair('redis:7', { choosesAgain: true })).toEqual([]);
  });

  it('of a flag replaces the earlier one, and counts for the next version until its file is gone', async () => {
    const { root, pair } = createProject(['api/Dockerfile', ['.tools/recipe', 'FROM node']]);
    expect(await pair('api:1', { pull: ['api:1'] })).toEqual([]);
    expect(await pair('api:1', { build: ['api=.tools/recipe'] })).toEqual(['api:1 ← ./.tools/recipe ./.tools']);
    expect(await pair('api:2')).toEqual(['api:2 ← ./.tools/recipe ./.tools']);
    rmSync(path.join(root, '.tools/recipe'));
    expect(await pair('api:2')).toEqual(['api:2 ← ./api/Dockerfile ./api']);
  });

  const pinned = `web@sha256:${'0'.repeat(64)}`;
  it.each([
    [{ build: ['api'] }, '--build needs IMAGE=PATH, and “api” is not that.'],
    [{ build: ['api=.'] }, 'Dockerfile does not exist.'],
    [{ pull: ['Api'] }, '“Api” is no valid name of an image.'],
    [{ pull: ['api'], build: ['api=api'] }, '--build and --pull name api more than once.'],
    [{ pull: ['apy'] }, `No container has the image apy. The images are: api, ${pinned}`],
    [{ build: ['web=api'] }, `${pinned} is pinned to one build, so no new build can take its place.`],
    [{ build: ['api=api#other'] }, expect.stringMatching(/^No Compose service other builds /)],
  ])('of a flag that can have no effect is refused: %j', async (flags, error) => {
    const { pair } = createProject(['api/Dockerfile']);
    expect(await pair(`api ${pinned}`, flags).catch((thrown: Error) => [thrown.message])).toEqual([error]);
  });
});
