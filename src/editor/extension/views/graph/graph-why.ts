import * as vscode from 'vscode';
import { message, say } from '../../../../base/index.ts';
import { refKey } from '../../../../kubernetes/api/index.ts';
import { blamesNoField, type Fix, type ManifestField, shownFieldOf, type Reason } from '../../../../why/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { isExam, isHiddenNamespace, withInputNotes } from '../../../../tools/why/index.ts';
import type { GraphPanelMessage, GraphReason, GraphWhy } from '../../../protocol/index.ts';
import { lineLabel } from '../../editing/manifests/refused-reason.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import { t, translateServerTexts } from '../../ui/l10n.ts';
import { answerQuestion, plainAnswer, type WhyAnswer, type WhyQuestion } from '../why/answer-question.ts';
import { subjectOfQuestion } from '../why/help-subject.ts';
import type { ManifestPlaces } from '../why/manifest-places.ts';
import { outageNodeOf } from '../why/outage-node.ts';
import type { ManifestPlace } from '../why/quote-file.ts';
import { hiddenNamespacesOf, type HiddenCauseTools, whySourcesOf } from '../why/why-sources.ts';
import { fieldOfHop, joinPorts, questionTitle, toGraphHops } from '../why/graph-hops.ts';

interface WhyTools extends HiddenCauseTools {
  readonly chosen: ChosenCluster;
  readonly places: ManifestPlaces;
}

/** One question, from its asking until the next. A late result is dropped if another one is shown by then. */
interface Shown {
  question: WhyQuestion;
  answer: WhyAnswer | undefined;
  isBusy: boolean;
  readonly hidden: string;
  /** What a Docker container's card said when the question was asked. */
  readonly verdict: string | undefined;
}

/** A fix needs a moment to take effect, so the request is repeated after each of these pauses until it succeeds. */
const retryPausesMs: readonly number[] = [1000, 2000, 3000];

/** The extension's side of the strip below the graph, which shows the path of a request and why it fails. */
export class WhyHost {
  private readonly tools: WhyTools;
  private readonly post: (message: GraphWhy) => void;
  private readonly translateReason: (reason: Reason) => GraphReason;
  private shown: Shown | undefined;
  private questionCount = 0;

  constructor(tools: WhyTools, post: WhyHost['post'], translateReason: WhyHost['translateReason']) {
    this.tools = tools;
    this.post = post;
    this.translateReason = translateReason;
  }

  /** Shows a question at once, and its answer when it is known. */
  ask(question: WhyQuestion): Promise<void> {
    const hidden = hiddenNamespacesOf(this.tools).join();
    const shown = { question, answer: undefined, isBusy: false, hidden, verdict: this.verdictOf(question) };
    this.shown = shown;
    this.questionCount++;
    return this.whileBusy(shown, () => this.look(shown));
  }

  close(): void {
    if (this.shown === undefined) return;
    this.shown = undefined;
    this.post({ type: 'why', view: undefined });
  }

  /** Does what a button of the strip says. */
  async act({ action, index, fix }: Extract<GraphPanelMessage, { type: 'whyAction' }>): Promise<void> {
    const { shown } = this;
    if (action === 'close' || shown === undefined) return this.close();
    const { question, answer } = shown;
    const hop = joinPorts(answer?.path ?? [])[index];
    const reason = answer?.reasons[index];
    switch (action) {
      case 'pick':
        return vscode.commands.executeCommand(
          'drydock.followRequest',
          question.type === 'object' ? question.ref : undefined,
        );
      case 'askForHelp':
        return vscode.commands.executeCommand('drydock.askForHelp', subjectOfQuestion(question));
      case 'resend':
        return this.whileBusy(shown, () => this.resend(shown));
      case 'openHop':
        return this.open(hop && fieldOfHop(hop));
      case 'openLine':
        return this.open(reason && shownFieldOf(reason));
      case 'fix': {
        const chosen = reason && this.withButtons(reason).fixes[fix];
        if (chosen?.kind === 'change') return this.whileBusy(shown, () => this.change(shown, chosen));
        return chosen && this.tools.reasons.apply(chosen);
      }
    }
  }

  /** Sends the strip again. It closes when a cause is hidden or revealed. */
  send(): void {
    const { places, chosen } = this.tools;
    const hidden = hiddenNamespacesOf(this.tools);
    if (this.shown === undefined || this.shown.hidden !== hidden.join()) return this.close();
    const { question, answer, isBusy } = this.shown;
    // The card beside the strip is live, and the two must not disagree.
    if (question.type === 'object' && this.shown.verdict !== this.verdictOf(question)) return this.close();
    // A node is repaired in its shell, so no button of the strip would look again.
    const ofNode = answer?.reasons.find(({ down }) => down !== undefined);
    if (ofNode && !outageNodeOf(chosen.session) && !this.tools.reasons.of(ofNode.object)) return this.close();
    const view = {
      id: this.questionCount,
      title: questionTitle(question, t),
      isBusy,
      hops: toGraphHops(answer?.path ?? [], t),
      notes: [
        ...(answer?.notes ?? []).map((note) => say(note, t)),
        ...(answer?.differences ?? []).map((text) => translateServerTexts(text, 'server')),
      ],
      causes: (answer?.reasons ?? []).map((reason) => {
        const place = places.of(reason);
        const line = place && linkTextOf(place, reason);
        return { reason: this.translateReason(this.withButtons(reason)), line };
      }),
      canResend: answer?.retry !== undefined,
      canPick: chosen.other === undefined && !isHiddenNamespace(hidden) && outageNodeOf(chosen.session) === undefined,
      canAskForHelp: chosen.other === undefined && !isExam(hidden),
    };
    this.post({ type: 'why', view });
  }

  private verdictOf(question: WhyQuestion): string | undefined {
    const isContainer = question.type === 'object' && question.ref.kind === 'DockerContainer';
    return isContainer ? this.tools.reasons.of(question.ref)?.id : undefined;
  }

  /** The link to the line replaces the button that opens the same manifest. */
  private withButtons(reason: Reason): Reason {
    const { reasons, places } = this.tools;
    const linked = places.of(reason) && shownFieldOf(reason)?.object;
    const isLinked = (fix: Fix): boolean =>
      linked !== undefined && fix.kind === 'open' && fix.what === 'manifest' && refKey(fix.object) === refKey(linked);
    return reasons.asShown({ ...reason, fixes: reason.fixes.filter((fix) => !isLinked(fix)) });
  }

  private async whileBusy(shown: Shown, work: () => Promise<void>): Promise<void> {
    if (shown.isBusy) return;
    shown.isBusy = true;
    this.send();
    try {
      await work();
    } finally {
      shown.isBusy = false;
      if (this.shown === shown && shown.answer === undefined) this.close();
      this.send();
    }
  }

  private async look(shown: Shown): Promise<void> {
    const { session } = this.tools.chosen;
    if (session === undefined || this.shown !== shown) return;
    const { question } = shown;
    const sources = whySourcesOf(session, this.tools);
    const answer = await answerQuestion(question, sources);
    const scope = question.type === 'object' ? question : ({ type: 'none' } as const);
    const inputs = await this.tools.places.inputSources(session, sources.hidden);
    shown.answer = { ...answer, reasons: await withInputNotes(answer.reasons, scope, inputs) };
    for (const reason of shown.answer.reasons) this.tools.places.find(reason);
  }

  private resend(shown: Shown): Promise<void> {
    if (shown.answer?.retry !== undefined) shown.question = { ...shown.answer.retry, type: 'send' };
    return this.look(shown);
  }

  /** The answer may be old, so a fix is applied only if a new look offers it too. */
  private async change(shown: Shown, fix: Fix): Promise<void> {
    const isOffered = (): boolean =>
      shown.answer?.reasons.some(({ fixes }) => fixes.some((each) => JSON.stringify(each) === JSON.stringify(fix))) ===
      true;
    const retry = shown.answer?.retry;
    await this.look(shown);
    // The lab forgets a failure after a minute, although its cause remains.
    if (!isOffered() && retry !== undefined && shown.question.type === 'object') {
      shown.question = { ...retry, type: 'send' };
      await this.look(shown);
    }
    if (this.shown !== shown || !isOffered()) return;
    await this.tools.reasons.apply(fix);
    if (retry === undefined) {
      const note = message('Now repeat what has failed, to see whether the change helps.');
      shown.answer = plainAnswer(note);
      return;
    }
    for (const pauseMs of retryPausesMs) {
      await realClock.sleep(pauseMs);
      await this.resend(shown);
      if (shown.answer?.path.at(-1)?.failure === undefined) return;
    }
  }

  private async open(place: ManifestField | undefined): Promise<void> {
    if (place !== undefined)
      await this.tools.reasons.apply({ kind: 'open', what: 'manifest', title: message('Open manifest'), ...place });
  }
}

/** A field that the file lacks has no line, and neither has a reason that blames none. */
function linkTextOf({ fileName, line, value }: ManifestPlace, reason: Reason): string {
  return value === undefined || blamesNoField(reason) ? t('Open {0}', fileName) : say(lineLabel(fileName, line), t);
}
