import { describe, expect, it } from 'vitest';
import {
  readCourse,
  readCourseFile,
  readLessonAt,
  readLessons,
  readSummaryAt,
} from '../../../scripts/lesson/course.ts';
import { coverageOf } from '../../../scripts/lesson/coverage.ts';
import { shuffleOptions } from '../../../src/editor/extension/lessons/option-order.ts';
import {
  isBrokenCluster,
  type Lesson,
  listedIn,
  usualVariantOf,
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

  it('lets the learner type what is new, and gives less help each time', () => {
    const lessonsWith = new Map<string, number>();
    const wrong: string[] = [];
    const { variants } = readCourse('en');
    // Another variant builds on the lessons before its usual variant, and no later lesson builds on it.
    const otherVariantsOf = (usual: Lesson) =>
      allVariants.filter((one) => one !== usual && usualVariantOf(variants, one.id) === usual.id);
    for (const lesson of course.flatMap((usual) => [...otherVariantsOf(usual), usual])) {
      if (lesson.id === 'first-app') lessonsWith.clear(); // who knows Docker begins here
      const skills = new Set<string>();
      for (const { run, shown, hasButton } of lesson.steps.flatMap((step) => step.commands)) {
        if (/^(?:drydock ssh \S+|exit)$/.test(run)) continue; // they show where the other commands run
        const skill = skillOf(run);
        const before = lessonsWith.get(skill) ?? 0;
        const isWhole = shown === run && !hasButton;
        if (hasButton && before < 2 && run.length < longLength) wrong.push(`${lesson.id}: a button for “${run}”`);
        if (isWhole && before > 0) wrong.push(`${lesson.id}: “${run}” is shown whole, after ${before} lessons`);
        if (shown.includes('___') && before > 1) wrong.push(`${lesson.id}: “${run}” needs no gap, only the goal`);
        skills.add(skill);
      }
      // A learner of an earlier release has not had the added lessons, so none builds on them.
      if (course.includes(lesson) && lesson.added === 0)
        for (const skill of skills) lessonsWith.set(skill, (lessonsWith.get(skill) ?? 0) + 1);
    }
    expect(wrong).toEqual([]);
  });

  it('hides no command on the core path whose verb only another lesson has shown', () => {
    const { core } = readCourse('en');
    let seen = '';
    const unknown = course
      .filter(({ id }) => core.includes(id))
      .flatMap(({ id, steps }) =>
        steps.flatMap(({ body, result, commands }) => {
          const visible = seen + body + commands.map(({ run, shown }) => (shown === '' ? '' : run)).join();
          seen = visible + result;
          const verbs = commands.map(({ run }) => run.split(' ', 2).join(' '));
          return verbs.filter((verb) => !visible.includes(verb)).map((verb) => `${id}: ${verb}`);
        }),
      );
    expect(unknown).toEqual([]);
  });

  it('has a scenario in each recap, and a question from five lessons back that later lessons do not change', () => {
    const lessons = course.filter(({ steps, milestone }) => steps.length > 1 && !milestone); // broken clusters have no recap
    for (const lesson of lessons) {
      const questions = new Map(lesson.steps.at(-1)?.questions.map(({ id, text }) => [id, text]));
      const peers = lessons.filter(({ added }) => added <= lesson.added);
      expect(questions.has('scenario'), lesson.id).toBe(true);
      expect(questions.get('recall')).toBe(peers[peers.indexOf(lesson) - 5]?.steps.at(-1)?.questions[0]?.text);
    }
  });

  it('asks nothing in a recap about a lesson that the learner has not done', async () => {
    const lessons = await Promise.all(
      course
        .filter(({ added }) => added === 0)
        .slice(0, 7)
        .map(({ id }) => readLessonAt(id, 'en')),
    );
    const recaps = withRecall(lessons, (lesson) => lesson === lessons[1]).map(({ steps }) => steps.at(-1)?.questions);
    expect(recaps[5]).toEqual(lessons[5]?.steps.at(-1)?.questions);
    expect(recaps[6]?.at(-1)?.id).toBe('recall');
    expect(withRecall(lessons, () => true)[6]).toBe(withRecall(lessons, () => true)[6]);
  });
});
