import type { JSX } from 'preact';
import { shortDuration } from '../../../src/base/index.ts';
import type { Replay, ReplayPlayer } from '../../../src/editor/graph/index.ts';
import { say, translate } from '../../shared/translate.ts';
import type { InsideScene } from './inside-scene.ts';
import { classes } from './part-box.tsx';

interface IconButtonProps {
  readonly label: string;
  readonly path: string;
  readonly name: string;
  readonly isDisabled?: boolean;
  readonly isPressed?: boolean;
  onClick(): void;
}

/** A button with a line drawing. A disabled one keeps the focus. */
export function IconButton({
  label,
  path,
  name,
  isDisabled = false,
  isPressed,
  onClick,
}: IconButtonProps): JSX.Element {
  return (
    <button
      type="button"
      class="icon-button"
      data-do={name}
      title={label}
      aria-label={label}
      aria-disabled={isDisabled}
      aria-pressed={isPressed}
      onClick={() => isDisabled || onClick()}
    >
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d={path} />
      </svg>
    </button>
  );
}

interface ControlsProps {
  readonly player: ReplayPlayer;
  step(by: -1 | 1): void;
  playOrPause(): void;
}

/** Back, play and forth. */
export function ReplayControls({ player, step, playOrPause }: ControlsProps): JSX.Element {
  const { frame, isRunning, isAtEnd, isAtOutcome } = player;
  const [label, path] = isRunning
    ? [translate('Pause'), 'M4 3h2v10H4zM10 3h2v10h-2z']
    : [isAtOutcome ? translate('Play again') : translate('Play'), 'M5 3l8 5-8 5z'];
  return (
    <div class="controls">
      <IconButton
        name="back"
        label={translate('Previous step')}
        path="M4 3v10M13 3 6 8l7 5z"
        isDisabled={(frame?.index ?? 0) === 0}
        onClick={() => step(-1)}
      />
      <IconButton name="play" label={label} path={path} onClick={playOrPause} />
      <IconButton
        name="forth"
        label={translate('Next step')}
        path="M12 3v10M3 3l7 5-7 5z"
        isDisabled={isAtEnd}
        onClick={() => step(1)}
      />
    </div>
  );
}

interface CaptionProps {
  readonly scene: InsideScene;
  readonly offered: Replay | undefined;
  explainChoice(revision: string): void;
}

/** The sentence of the current step. Without a step, it offers the latest change or says how to make one. */
export function ReplayCaption({ scene, offered, explainChoice }: CaptionProps): JSX.Element {
  const { frame, steps, isOtherCluster } = scene;
  const step = steps.at(-1);
  if (frame === undefined || step === undefined)
    return (
      <>
        <p class="sentence">{offerOf(offered, isOtherCluster)}</p>
        <p class="more">
          <span>{translate('Click a component to see what it does.')}</span>
        </p>
      </>
    );
  const { choice, error } = step;
  const where = translate('Step {0} of {1}', steps.length, frame.replay.steps.length);
  const when = translate('{0} after {1}', shortDuration(step.atMs), sayOrigins(frame.replay));
  return (
    <>
      <p class={classes('sentence', step.isTrouble === true && 'trouble')}>
        <b class="step-number">{steps.length}</b> {say(step.sentence)}
      </p>
      <p class="more">
        <span title={error ?? when}>{`${where} · ${error ?? when}`}</span>
        {choice && (
          <button type="button" class="link" onClick={() => explainChoice(choice.revision)}>
            {translate('Why {0}?', choice.node)}
          </button>
        )}
      </p>
    </>
  );
}

function offerOf(offered: Replay | undefined, isOtherCluster: boolean): string {
  if (isOtherCluster)
    return translate(
      'This cluster keeps no record of requests, so nothing plays here. You see its nodes and pods as they are now.',
    );
  return offered === undefined
    ? translate('Apply, scale or delete something, and watch the requests travel here.')
    : translate('Press Play to see what {0} triggered.', sayOrigins(offered));
}

const sayOrigins = ({ origins }: Replay): string => origins.map((origin) => say(origin)).join(', ');
