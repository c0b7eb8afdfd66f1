import { until } from '../../../../scripts/lesson/until.ts';
import { inEnglish, say } from '../../../../src/base/index.ts';
import type { LabSession } from '../../../../src/editor/extension/cluster/connection/session.ts';
import { createLessonReach } from '../../../../src/editor/extension/course/scene/lesson-reach.ts';
import { type SendOptions, sendManifest } from '../../../../src/project/apply/send/send-manifest.ts';
import type { createScene } from '../../../../src/editor/extension/course/project/project-scene.ts';
import { isRolledOut, isServing } from '../../../../src/project/trial/disruptions/index.ts';
import { TrialRun } from '../../../../src/editor/extension/course/project/trial-run.ts';
import { type Lesson, type LessonStep, noProgress, startLessonSession } from '../../../../src/editor/lessons/index.ts';
import { type KubernetesObject, resourceRefs, selectorOf } from '../../../../src/kubernetes/api/index.ts';
import { unlessGone } from '../../../../src/kubernetes/client/index.ts';
import { expectNoWarning } from '../../../support/ask-why.ts';
import { observeBehaviour } from './behaviour.ts';
import { type Outcome, unexplainedChecks } from './sweep.ts';

type Objects = readonly KubernetesObject[];
type Scene = ReturnType<typeof createScene>;

/** A mutant's pods that are not ready after so many seconds are observed as they are. */
const settleSecondsMax = 45;

/** Tries manifests in the steps of one milestone, in real time. */
export class MilestoneLab {
  private readonly cluster: LabSession;
  private readonly lesson: Lesson;
  private readonly openScene: () => Scene;

  constructor(cluster: LabSession, lesson: Lesson, openScene: () => Scene) {
    this.cluster = cluster;
    this.lesson = lesson;
    this.openScene = openScene;
  }

  async setScene(): Promise<void> {
    const scene = this.openScene();
    await scene.set().finally(scene.dispose);
  }

  async apply(objects: Objects, options: SendOptions = {}): Promise<void> {
    for (const body of objects) {
      const target = { resource: await this.resourceOf(body), namespace: this.lesson.namespace, body };
      await sendManifest(this.cluster, target, { force: true, ...options });
    }
  }

  /** False if the API server refuses one of the objects. */
  accepts(objects: Objects): Promise<boolean> {
    return this.apply(objects, { dryRun: 'All' }).then(
      () => true,
      () => false,
    );
  }

  /** Applies the objects and runs the step's trial. Then goes back to `given`. A passed step must leave no problem. */
  async attempt(step: LessonStep, objects: Objects, given: Objects, isMutant: boolean): Promise<Outcome> {
    const { client, clock } = this.cluster;
    const lesson = { ...this.lesson, steps: [step] };
    const scene = this.openScene();
    const reach = createLessonReach(this.cluster);
    const session = startLessonSession({ lesson, progress: noProgress, client, clock, scene, reach });
    try {
      await until(
        () => 'the step does not begin',
        () => session.state.results.size > 0,
      );
      await this.apply(objects);
      if (!isMutant) await this.waitForRollouts();
      await this.settle();
      const { signal } = new AbortController();
      // Without a probe, the API is ready before it listens. One that never does is observed as it is.
      await new TrialRun({ session: this.cluster, namespace: lesson.namespace, signal, onReport: () => undefined })
        .waitForApi()
        .catch(() => undefined);
      const behaviour = await observeBehaviour(client, lesson.namespace);
      for (const check of step.checks) if (check.kind === 'trial') await scene.project?.runTrial(check.trial);
      await session.evaluated();
      const passed = session.state.progress.doneSteps.includes(step.id);
      if (passed) await expectNoWarning(this.cluster, lesson.namespace);
      const reports = [...(scene.project?.state.reports.values() ?? [])];
      const trialReport = reports.flatMap(({ sentences }) => sentences.map((each) => say(each, inEnglish))).join(' ');
      return { passed, behaviour, unexplained: unexplainedChecks(step, session.state.results), trialReport };
    } finally {
      session.dispose();
      await scene.dispose();
      await this.undo(objects, given);
    }
  }

  private async undo(objects: Objects, given: Objects): Promise<void> {
    await this.apply(given);
    for (const object of objects) {
      const { kind, metadata } = object;
      if (given.some((one) => one.kind === kind && one.metadata.name === metadata.name)) continue;
      const resource = this.cluster.client.resource(await this.resourceOf(object));
      const name = { namespace: this.lesson.namespace, name: metadata.name };
      await unlessGone(resource.delete(name));
      await until(
        () => `${kind} ${name.name} stays`,
        async () => !(await unlessGone(resource.get(name))),
        500,
      );
    }
    await this.waitForRollouts();
    await this.settle();
  }

  /** Sound manifests roll out, however long that takes. Until a rollout begins, the old pods look calm. */
  private async waitForRollouts(): Promise<void> {
    const { client } = this.cluster;
    const { namespace } = this.lesson;
    const areRolledOut = async (): Promise<boolean> => {
      const deployments = await client.resource(resourceRefs.Deployment).list({ namespace });
      const pods = await client.resource(resourceRefs.Pod).list({ namespace });
      return deployments.items.every((deployment) => {
        const selector = selectorOf(deployment.spec.selector);
        const own = pods.items.filter(({ metadata }) => selector.matches(metadata.labels ?? {}));
        return isRolledOut('Deployment', deployment, own);
      });
    };
    await until(() => 'a Deployment does not roll out', areRolledOut, 500);
  }

  private async settle(): Promise<void> {
    const { client, clock } = this.cluster;
    for (let seconds = 0, calm = 0; seconds < settleSecondsMax && calm < 3; seconds++) {
      await clock.sleep(1000);
      const { items } = await client.resource(resourceRefs.Pod).list({ namespace: this.lesson.namespace });
      calm = items.every(isServing) ? calm + 1 : 0;
    }
  }

  private resourceOf({ apiVersion = '', kind = '' }: KubernetesObject) {
    return this.cluster.resourceOf({ apiVersion, kind });
  }
}
