// @module-tag fixed-ports
// @module-tag also-long
// @module-tag virtual-time
import { expect, it, vi } from 'vitest';
import { parse, stringify } from 'yaml';
import { readLessons } from '../../../scripts/lesson/course.ts';
import { takeStep } from '../../../scripts/lesson/learner.ts';
import { playLesson } from '../../../scripts/lesson/play-lesson.ts';
import { etcdRequestMark } from '../../../src/base/index.ts';
import { parseLearnerScript, readLearnerScript } from '../../../src/editor/extension/course/player/learner-script.ts';
import {
  act,
  answerStep,
  type Desk,
  solveStep,
  waitForStep,
} from '../../../src/editor/extension/course/player/player.ts';
import { needsInquiry } from '../../../src/editor/lessons/session/poll-checks.ts';
import { buildProgram } from '../../support/program.ts';
import { itIfLong } from '../../support/gate-sample.ts';

vi.setConfig({ testTimeout: 600_000 });
const program = await buildProgram();

/** Plays a lesson up to the last step of `detours`, whose fields replace those of its learner.yaml. */
async function playWith(id: string, detours: Readonly<Record<string, object>>): Promise<void> {
  const finished = 'all steps with a detour have passed';
  const beforeStep = async (desk: Desk): Promise<void> => {
    const written = parse(readLearnerScript(desk.source));
    const ids = desk.lesson.steps.map((step) => step.id);
    expect(ids).toEqual(expect.arrayContaining(Object.keys(detours)));
    const changed = ids.map((step) => [step, { ...written[step], wrong: [], also: [], ...detours[step] }]);
    const scripts = parseLearnerScript(stringify(Object.fromEntries(changed)), desk.lesson);
    for (const script of scripts.slice(0, ids.findLastIndex((step) => step in detours) + 1))
      await takeStep({ ...desk, typed: undefined }, script);
    throw new Error(finished);
  };
  await expect(playLesson(id, { program, beforeStep })).rejects.toThrow(finished);
}

/** Runs commands just before a step opens, and then takes it. Each of its objects has to be found. */
async function playEarly(id: string, stepId: string, commands: readonly unknown[]): Promise<void> {
  const finished = 'the step has passed';
  const beforeStep = async (played: Desk): Promise<void> => {
    const desk = { ...played, typed: undefined };
    const index = desk.lesson.steps.findIndex((step) => step.id === stepId);
    const written = parse(readLearnerScript(desk.source));
    const changed = { ...written, [stepId]: { ...written[stepId], first: commands } };
    const scripts = parseLearnerScript(stringify(changed), desk.lesson);
    const script = scripts[index] ?? expect.unreachable();
    for (const [at, earlier] of scripts.slice(0, index).entries())
      await takeStep(desk, { ...earlier, wrong: [] }, () => act(desk, at === index - 1 ? script.first : [], []));
    await waitForStep(desk);
    const { step, progress } = desk.sessions[0].state;
    expect(Object.keys(progress.found)).toEqual(expect.arrayContaining(step.objects.map((object) => object.id)));
    answerStep(desk, script);
    await solveStep(desk, { ...script, first: [] });
    throw new Error(finished);
  };
  await expect(playLesson(id, { program, beforeStep })).rejects.toThrow(finished);
}

it('requests: counts a pod that was already pending', () =>
  playEarly('requests', 'fill', [
    'kubectl scale deployment/sleepy --replicas=7',
    { run: 'kubectl get events', until: 'Insufficient cpu' },
  ]));

function applyWeb(name: string, replicas: number, app = 'web'): readonly unknown[] {
  const template = { metadata: { labels: { app } }, spec: { containers: [{ name: 'web', image: 'nginx' }] } };
  const spec = { replicas, selector: { matchLabels: { app } }, template };
  const text = stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec });
  return [{ file: 'files/web.yaml', text }, 'kubectl apply -f files/web.yaml'];
}

itIfLong('manifest: takes any valid name and label, but only from the file', () =>
  playWith('manifest', {
    'four-fields': {
      values: { name: 'my-web' },
      wrong: [{ do: ['kubectl create deployment other --image=nginx --replicas=2'], meets: 'file' }],
      first: applyWeb('my-web', 2, 'my-web'),
    },
  }),
);

itIfLong('manifest: counts only the pods of a renamed Deployment', () =>
  playWith('manifest', {
    'four-fields': {
      wrong: [{ do: [...applyWeb('one', 1), ...applyWeb('two', 1)], meets: 'ready' }],
      first: applyWeb('shop', 2),
    },
    twice: { first: applyWeb('renamed', 2) },
  }),
);

it('rollout: the given undo passes after a rollback to revision 1', () =>
  playWith('rollout', {
    back: { wrong: [{ do: ['kubectl rollout undo deployment/kubia --to-revision=1'], meets: 'far' }] },
  }));

const greetByUpgrade = {
  instead: [
    'helm install web ./files/greeter',
    'helm upgrade web ./files/greeter --set page.greeting=Welcome',
    'kubectl exec client -- curl -sS http://web',
  ],
  sees: [],
};
const reinstall = ['helm uninstall web', 'helm install web ./files/greeter --set page.greeting=Welcome'];

itIfLong('helm: rolls back to the revision that has the greeting', () =>
  playWith('helm', {
    install: greetByUpgrade,
    rollback: { sees: ['Rollback to 2'] },
    'keep-values': {
      wrong: [{ do: ['kubectl scale deployment web --replicas=3', { passed: 'three' }], meets: 'revision' }],
      first: reinstall,
    },
  }),
);

itIfLong('helm: rolls back to the first revision of a release that was installed again', () =>
  playWith('helm', { install: greetByUpgrade, upgrade: { first: reinstall }, rollback: {} }),
);

itIfLong('web-service: the given rollback passes after two bad upgrades', () =>
  playWith('web-service', { rollback: { first: ['helm upgrade shop ./files/chart --reuse-values --set tag=v8'] } }),
);

it('heal-and-scale: goes on after a renamed controller, and after scaling to 0', () =>
  playWith('heal-and-scale', {
    apply: {
      first: [
        { file: 'files/mine.yaml', from: 'files/kubia-rc.yaml', replace: 'name: kubia', with: 'name: mine' },
        'kubectl apply -f files/mine.yaml',
      ],
    },
    wide: {
      wrong: [
        { do: ['kubectl scale rc --all --replicas=0'], meets: 'zero', undo: ['kubectl scale rc/kubia --replicas=3'] },
      ],
    },
  }));

itIfLong('statefulset: says how to go on without the StatefulSet or the claim', () =>
  playWith('statefulset', {
    back: {
      wrong: [
        { do: ['kubectl delete pvc www-web-1'], meets: 'claim' },
        { do: ['kubectl delete statefulset web'], meets: 'deleted', undo: ['kubectl apply -f files/web.yaml'] },
      ],
      more: ['kubectl exec web-1 -- sh -c "echo {{word}} > index.html"'],
    },
  }),
);

itIfLong('admission: says how to go on after the quota of the text’s example', () =>
  playWith('admission', {
    twelve: {
      values: { name: 'my-web' },
      wrong: [
        {
          do: ['kubectl create quota more --hard=pods=10,requests.cpu=2,limits.memory=4Gi'],
          meets: 'sums',
          undo: ['kubectl delete deployment,quota --all', 'kubectl create quota ten --hard=pods=10'],
        },
      ],
    },
  }),
);

itIfLong('network-policy: passes after the stranger was let in by its label', () =>
  playWith('network-policy', {
    egress: { first: ['kubectl label pod stranger -n street role=customer --overwrite'] },
    write: {},
  }),
);

itIfLong('docker-push: takes a user name with a hyphen', () =>
  playWith('docker-push', { tag: { values: { user: 'my-name' } }, cluster: {} }),
);

it('no check for an app’s new log line waits for a polled check, whose late tick would discard the line', async () => {
  const racing = (await readLessons('en')).flatMap((lesson) =>
    lesson.steps.flatMap(({ id, checks }) => {
      const isLate = (after: string | undefined): boolean =>
        checks.some((check) => check.id === after && (needsInquiry([check]) || isLate(check.after)));
      return checks
        .filter((check) => check.kind === 'logs' && check.grows && !check.contains.startsWith(etcdRequestMark))
        .filter(({ after }) => isLate(after))
        .map(() => `${lesson.id}/${id}`);
    }),
  );
  expect(racing).toEqual([]);
});
