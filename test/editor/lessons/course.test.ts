import { describe, expect, it } from 'vitest';
import {
  readCourse,
  readCourseFile,
  readLessonAt,
  readLessons,
  readSummaryAt,
} from '../../../scripts/lesson/course.ts';
import { coverageOf } from '../../../scripts/lesson/coverage.ts';
import { shuffleOptions } from '../../../src/editor/extension/course/panel/option-order.ts';
import {
  examplesOf,
  isBrokenCluster,
  type Lesson,
  listedIn,
  prerequisitesOf,
  usualVariantOf,
  isRecalled,
  withRecall,
} from '../../../src/editor/lessons/index.ts';

const allVariants = await readLessons('en');
const course = listedIn(readCourse('en'), allVariants);

/** What a learner learns with a command: the verb and its flags, and the program that it runs in a pod. */
function skillOf(command: string): string {
  const [own = '', inside] = command.split(' -- ');
  const program = inside
    ?.replace(/^sh -c "/, '')
    .split('| ')
    .at(-1)
    ?.split(' ')[0];
  const words = own.replaceAll(/"[^"]*"/g, '""').split(' ');
  const hasNoun = ['get', 'create', 'set', 'rollout', 'config', 'auth'].includes(words[1] ?? '');
  const verb = words.slice(0, hasNoun ? 3 : 2).map((word) => word.split('/')[0]);
  const flags = words.filter((word) => word.startsWith('-')).map((word) => word.split('=')[0]);
  return [...verb, ...flags.toSorted(), program ?? ''].join(' ');
}

const requiredStepsOf = ({ steps }: Lesson): Lesson['steps'] => steps.filter(({ isOptional }) => !isOptional);

/** These only show where the other commands run. */
const isLoginOrExit = (run: string): boolean => /^(?:drydock ssh \S+|exit)$/.test(run);

/** Loops and other long commands have a button, because typing them teaches nothing. */
const longLength = 80;

/** The resources that a beginner looks for by title. A longer name stands for its parts too. */
const resourcesByLesson = {
  'node-down': { en: ['Node'], ko: ['노드'] },
  'first-app': { en: ['Pod'], ko: ['파드'] },
  rollout: { en: ['Deployment', 'ReplicaSet'], ko: ['디플로이먼트', '레플리카셋'] },
  daemonset: { en: ['DaemonSet'], ko: ['데몬셋'] },
  statefulset: { en: ['StatefulSet'], ko: ['스테이트풀셋'] },
  expose: { en: ['Service'], ko: ['서비스'] },
  ingress: { en: ['Ingress'], ko: ['인그레스'] },
  configuration: { en: ['ConfigMap', 'Secret'], ko: ['컨피그맵', '시크릿'] },
  jobs: { en: ['Jobs and CronJobs'], ko: ['잡과 크론잡'] },
  namespaces: { en: ['Namespace'], ko: ['네임스페이스'] },
  admission: { en: ['ResourceQuota'], ko: ['리소스쿼터'] },
  volumes: { en: ['PersistentVolumeClaim'], ko: ['퍼시스턴트볼륨클레임'] },
  'network-policy': { en: ['NetworkPolicies'], ko: ['네트워크폴리시'] },
  rbac: { en: ['ServiceAccount', 'ClusterRole', 'RoleBinding'], ko: ['서비스어카운트', '클러스터롤', '롤바인딩'] },
};

describe('the course', () => {
  it.each(['en', 'ko'] as const)('knows each lesson once: it exists, or it says what is missing (%s)', (language) => {
    const { chapters, path, coming, variants } = readCourse(language);
    const existing = allVariants.map(({ id }) => id);
    const otherVariants = variants.flatMap((group) => group.slice(1)).map(({ id }) => id);
    const inPath = path.flatMap(({ lessons }) => lessons);
    expect([...existing, ...coming.keys()].toSorted()).toEqual([...inPath, ...otherVariants].toSorted());
    const inChapters = chapters.flatMap(({ lessons }) => lessons);
    expect(new Set(inChapters).size).toBe(inChapters.length);
    const broken = inPath.filter((id) => !inChapters.includes(id));
    expect(broken.length).toBe(16); // the broken clusters and the milestones belong to no document
  });

  it.each(['en', 'ko'] as const)('begins each title with its topic, broken clusters aside (%s)', async (language) => {
    const titles = (await readLessons(language)).filter((one) => !isBrokenCluster(one)).map(({ title }) => title);
    expect(titles.filter((title) => !/^[^:]*[^:\s]: \S/.test(title))).toEqual([]);
  });

  it.each(['en', 'ko'] as const)('names each basic resource in the title of its lesson (%s)', async (language) => {
    const titles = new Map((await readLessons(language)).map(({ id, title }) => [id, title]));
    for (const [id, names] of Object.entries(resourcesByLesson))
      for (const name of names[language]) expect(titles.get(id), id).toContain(name);
  });

  it.each(allVariants.filter(({ milestone }) => !milestone).map(({ id }) => id))(
    'has a complete summary of %s in both languages',
    async (id) => {
      for (const language of ['en', 'ko'] as const) {
        const { definition = '', atWork = '', commands = [], page } = (await readSummaryAt(id, language)) ?? {};
        const texts = [definition, atWork, ...commands.map(({ purpose }) => purpose)];
        expect(texts.filter((text) => text === '' || /[가-힣]/.test(text) !== (language === 'ko'))).toEqual([]);
        expect(commands).not.toEqual([]);
        expect(page).toBeDefined();
      }
    },
  );

  it('gives no summary’s file the name of a file in the terminal’s folder', async () => {
    for (const { id, repository } of allVariants) {
      const name = (await readSummaryAt(id, 'en'))?.file?.name;
      if (name !== undefined)
        expect(() => readCourseFile(id, repository ? `files/${name}` : name), id).toThrow('ENOENT');
    }
  });

  it('deletes in each summary what its commands create, because they may run after the clean-up', async () => {
    for (const { id } of allVariants) {
      const lines = (await readSummaryAt(id, 'en'))?.commands.map(({ run }) => run) ?? [];
      for (const line of lines) {
        const [, kind, name] = /^kubectl (?:apply|create) (\S+) (?:generic )?(\S+)/.exec(line) ?? [];
        if (kind !== undefined) expect(lines.join('\n'), id).toContain(`kubectl delete ${kind} ${name}`);
      }
    }
  });

  it('has a home for every concept of the documents, which coverage.md lists', () => {
    expect(readCourseFile('coverage.md'), 'npm run lesson -- coverage').toBe(coverageOf(readCourse('en'), allVariants));
    expect(() => coverageOf(readCourse('en'), course.slice(1))).toThrow(/^concepts\.yaml: no lesson covers/);
  });

  it('takes back a node that a lesson has added, before another lesson begins', () => {
    const adding = course.filter(({ resources }) => resources.some(({ resource }) => resource === 'machines'));
    expect(Object.fromEntries(adding.map(({ id, usesWholeCluster }) => [id, usesWholeCluster]))).toEqual({
      daemonset: true,
      'node-down': true,
      'join-node': true,
    });
  });

  it.each([
    ['en', /\*(\w+)\* tab/g, { Docker: 'docker', Objects: 'objects', Inside: 'inside', Request: 'request' }],
    ['ko', /\*([^*]+)\* 탭/g, { 도커: 'docker', 오브젝트: 'objects', 내부: 'inside', 요청: 'request' }],
  ] as const)('opens the tab that a step speaks of, and none for a guess (%s)', async (language, named, views) => {
    const wrong: string[] = [];
    for (const lesson of await readLessons(language)) {
      let open = 'apps';
      for (const { id, type, view, body, result = '' } of lesson.steps) {
        open = view ?? open;
        // A broken cluster tells afterwards where its cause could have been seen.
        const text = isBrokenCluster(lesson) ? body : body + result;
        const meant: string[] = [...text.matchAll(named)].flatMap(
          ([, name = '']) => new Map(Object.entries(views)).get(name) ?? [],
        );
        // A Docker lesson has no image or container yet that could answer its guess.
        if ((type === 'predict' && view !== 'docker') || isBrokenCluster(lesson)) meant.push('apps');
        if (meant.some((each) => each !== open)) wrong.push(`${lesson.id}/${id} opens ${open}`);
      }
    }
    expect(wrong).toEqual([]);
  });

  it('shows a learner the right answers in no fixed place, and always in the same one', () => {
    const placesFor = (seed: string) =>
      course.flatMap(({ id, steps }) =>
        steps.flatMap((step) =>
          step.questions.map((question) =>
            shuffleOptions(question, `${seed} ${id} ${step.id}`).options.findIndex(({ isRight }) => isRight),
          ),
        ),
      );
    const places = [...'abcdefghij'].flatMap(placesFor);
    const shareAt = (wanted: number) => places.filter((place) => place === wanted).length / places.length;
    expect(shareAt(1)).toBeCloseTo(shareAt(0), 1);
    expect(placesFor('a')).toEqual(placesFor('a'));
    expect(placesFor('a')).not.toEqual(placesFor('b'));
  });

  it('never silences the errors of curl', () => {
    const commands = allVariants.flatMap(({ steps }) => steps).flatMap((step) => step.commands);
    expect(commands.filter(({ run }) => /curl -s\b/.test(run))).toEqual([]);
  });

  it('says to delete an object that was created with a mistyped option', () => {
    const creates = /^kubectl (create|run|expose|autoscale) [^-].* --/;
    const unhelpful = allVariants
      .filter((lesson) => !isBrokenCluster(lesson))
      .flatMap(({ id, steps }) =>
        steps
          .filter(({ commands }) => commands.some(({ run }) => creates.test(run)))
          .filter(({ hints }) => !hints.some((hint) => hint.includes('kubectl delete')))
          .map((step) => `${id}/${step.id}`),
      );
    // These commands are meant to go wrong.
    expect(unhelpful).toEqual(['first-app/old-command', 'admission/refused']);
  });

  it('checks the image of each command that the learner has to write', () => {
    const imageFlag = /--image=(\S+)/;
    const withoutProse = (key: string, value: unknown) => {
      if (['text', 'unmet', 'ifEarly'].includes(key)) return '';
      return value instanceof Map ? [...value] : value;
    };
    const unchecked = allVariants.flatMap(({ id, steps }) =>
      steps.flatMap((step) => {
        const checked = JSON.stringify([step.checks, step.invariants], withoutProse);
        return step.commands
          .filter(({ shown }) => !imageFlag.test(shown))
          .flatMap(({ run }) => imageFlag.exec(run)?.[1] ?? [])
          .filter((image) => !checked.includes(image))
          .map(() => `${id}/${step.id}`);
      }),
    );
    // The first image is the typo that the learner has to correct. The API server rejects the second pod.
    expect(unchecked).toEqual(['first-app/typo', 'security-context/enforce']);
  });

  it('gives each lesson that teaches a skill a task, whose commands the learner has to think of', () => {
    // A button may set the task up.
    const isTask = ({ checks, commands }: Lesson['steps'][number]) =>
      checks.length > 0 &&
      commands.some(({ shown }) => shown === '') &&
      commands.every(({ shown, hasButton }) => shown === '' || hasButton);
    const demonstrations = ['why-containers', 'many-containers', 'cluster-tour', 'raft'];
    const onNodes = ['static-pods', 'build-cluster'];
    const withoutTask = allVariants.filter(({ steps }) => !steps.some(isTask)).map(({ id }) => id);
    expect(withoutTask.filter((id) => ![...demonstrations, ...onNodes].includes(id))).toEqual([]);
  });

  it('lets the learner type what is new, and gives less help each time', () => {
    const { core, variants } = readCourse('en');
    const kubernetesAt = course.findIndex(({ id }) => id === 'first-app'); // who knows Docker begins here
    const countWith = (skill: string, lessons: readonly Lesson['steps'][]) =>
      lessons.filter((steps) =>
        steps.some(({ commands }) => commands.some(({ run }) => !isLoginOrExit(run) && skillOf(run) === skill)),
      ).length;
    const wrong: string[] = [];
    for (const lesson of allVariants) {
      const usualId = usualVariantOf(variants, lesson.id);
      const index = course.findIndex(({ id }) => id === usualId);
      const earlier = course.slice(0, index).map(({ steps }) => steps);
      // What each learner has done. One of an earlier release has not had the added lessons.
      const certain = course
        .slice(index < kubernetesAt ? 0 : kubernetesAt, index)
        .filter(({ id, added }) => added === 0 && (core.includes(id) || !core.includes(usualId)))
        .map(requiredStepsOf);
      for (const { run, shown, hasButton } of lesson.steps.flatMap((step) => step.commands)) {
        if (isLoginOrExit(run)) continue;
        const skill = skillOf(run);
        const before = countWith(skill, certain);
        const isWhole = shown === run && !hasButton;
        if (hasButton && countWith(skill, earlier) < 2 && run.length < longLength)
          wrong.push(`${lesson.id}: a button for “${run}”`);
        if (isWhole && before > 1) wrong.push(`${lesson.id}: “${run}” is shown whole, after ${before} lessons`);
        if (shown.includes('___') && before > 1) wrong.push(`${lesson.id}: “${run}” needs no gap, only the goal`);
      }
    }
    expect(wrong).toEqual([]);
  });

  it.each(['en', 'ko'] as const)(
    'hides no verb or flag that the core path’s required steps have not shown (%s)',
    async (language) => {
      const { core } = readCourse(language);
      const unknown: string[] = [];
      let seen = '';
      for (const lesson of await Promise.all(core.map((id) => readLessonAt(id, language)))) {
        if (lesson.id === 'first-app') seen = ''; // who knows Docker begins here
        for (const { id, body, result, commands } of requiredStepsOf(lesson)) {
          seen += ` ${body} ${commands.map(({ run, shown, hasButton }) => (hasButton ? run : shown)).join(' ')}`;
          for (const { run } of commands) {
            const verb = /^(?:kubectl (?:create|set|rollout|config|auth) |kubectl |docker )?\S+/.exec(run)?.[0] ?? run;
            const flags = run.match(/(?<= )--?[a-zA-Z][\w-]*/g) ?? [];
            const parts = [
              ...(seen.includes(verb) ? [] : [verb]),
              ...flags.filter((flag) => !new RegExp(`[ \`]${flag}\\b`).test(seen)),
            ];
            if (parts.length > 0) unknown.push(`${lesson.id}/${id}: ${parts.join(', ')} in “${run}”`);
            seen += ` ${run}`;
          }
          seen += ` ${result}`;
        }
      }
      expect(unknown).toEqual([]);
    },
  );

  it('leaves no blank for a word that only starts the real command, or for a part of a word', () => {
    const blanks = allVariants
      .flatMap(({ steps }) => steps.flatMap(({ commands }) => commands))
      .filter(({ shown }) => shown.includes('___'));
    const pointless = blanks.filter(({ run, shown }) => {
      const [before = '', after = ''] = shown.split('___');
      const answer = run.slice(before.length, run.length - after.length);
      return before + answer + after !== run || ['ssh', 'exec', 'sh', 'get'].includes(answer) || /^[\w-]/.test(after);
    });
    expect(blanks).not.toEqual([]);
    expect(pointless).toEqual([]);
  });

  it('has an earlier example wherever the learner writes a file, and never the solution', () => {
    for (const [index, lesson] of allVariants.entries())
      for (const step of lesson.steps.filter(({ type, solution }) => type === 'do' && solution.length > 0)) {
        const name = `${lesson.id}/${step.id}`;
        const codeOf = (one: typeof step) =>
          examplesOf(lesson, one, allVariants.slice(0, index))
            .map(({ body }) => body)
            .join();
        expect(step.body + codeOf(step), name).toMatch(/```|~~~/);
        for (const example of step.examples ?? []) expect(codeOf({ ...step, examples: [example] }), name).not.toBe('');
        for (const file of step.solution)
          expect(codeOf(step), name).not.toContain(readCourseFile(lesson.id, file).trim());
      }
  });

  it('uses no value or object that only a skipped step names', () => {
    const namesOf = (steps: Lesson['steps']) =>
      steps.flatMap(({ asks, objects }) => [...asks, ...objects]).map(({ id }) => id);
    const unknown = allVariants.flatMap((lesson) =>
      lesson.steps.flatMap((step, index) => {
        const known = namesOf([...prerequisitesOf(lesson, step.id), step]);
        return namesOf(lesson.steps.slice(0, index))
          .filter(
            (name) =>
              !known.includes(name) &&
              new RegExp(`\\{\\{${name}[.}]|\\(#${name}\\)|"about":"${name}"`).test(JSON.stringify(step)),
          )
          .map((name) => `${lesson.id}/${step.id}: ${name}`);
      }),
    );
    expect(unknown).toEqual([]);
  });

  it('has a scenario in each recap, and the declared question of an earlier lesson', () => {
    const { recalls } = readCourse('en');
    const questionOf = (lesson: Lesson | undefined, wanted?: string) =>
      lesson?.steps.at(-1)?.questions.find(({ id }) => id === wanted)?.text;
    for (const lesson of course.filter(({ steps, milestone }) => steps.length > 1 && !milestone))
      expect(questionOf(lesson, 'scenario'), lesson.id).toBeDefined();
    for (const [lessonId, recalled] of recalls) {
      const index = course.findIndex(({ id }) => id === lessonId);
      const [earlierId, questionId] = recalled.split('/');
      const earlier = course.slice(0, index).find(({ id }) => id === earlierId);
      expect(questionOf(course[index], 'recall'), lessonId).toBe(questionOf(earlier, questionId) ?? recalled);
    }
  });

  it('asks a learner of the core path about an earlier lesson in each recap that has such a question', async () => {
    const { core, recalls } = readCourse('en');
    const lessons = await readLessons('en', ({ id }) => core.includes(id));
    const recalling = lessons.filter(({ id }) => core.includes(id) && recalls.has(id));
    const recalledIn = ({ steps }: Lesson) => steps.at(-1)?.questions.filter(isRecalled) ?? [];
    const idsOf = (lesson: Lesson) =>
      recalledIn(lesson)
        .map(({ id }) => id)
        .join();
    // Another question needs another id, because learners have stored answers.
    expect(
      recalling.filter((lesson) => idsOf(lesson) !== 'recall').map((lesson) => [lesson.id, idsOf(lesson)]),
    ).toEqual([
      ['rollout', 'recall-core'],
      ['namespaces', 'recall-core'],
    ]);
  });

  it('asks nothing in a recap about a lesson that the learner has not done, in any order', async () => {
    const ids = ['desired-state', 'heal-and-scale', 'docker-build', 'why-containers'];
    const lessons = await Promise.all(ids.map((id) => readLessonAt(id, 'en')));
    const recalling = () => withRecall(lessons, ({ id }) => id === 'docker-build', readCourse('en'));
    expect(recalling()[0]?.steps.at(-1)?.questions.at(-1)?.id).toBe('recall');
    expect(recalling()[0]).toBe(recalling()[0]);
    expect(recalling()[1]).toBe(lessons[1]);
  });
});
