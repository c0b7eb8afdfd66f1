import type { JSX } from 'preact';
import type { LessonStepView } from '../../src/editor/protocol/index.ts';
import { CommandLine } from '../shared/command-line.tsx';
import { translate } from '../shared/translate.ts';
import { PostButton } from './post.tsx';

interface CommandsProps {
  readonly step: LessonStepView;
  /** The learner may have to write a manifest. */
  readonly hasScratchFile: boolean;
}

type CommandRow = LessonStepView['commands'][number] & { count: number };

/** The commands of a step, and the buttons that lead to a terminal. */
export function Commands({ step, hasScratchFile }: CommandsProps): JSX.Element {
  const { commands, needsTerminal, needsSecondTerminal } = step;
  return (
    <div class="commands">
      {joinHidden(commands).map(({ run, hasButton, lacksValue, count }, index) => (
        <div class="command" key={index}>
          {run === '' ? (
            <span class="own">
              {count === 1
                ? translate('One command is left out here. Work it out and type it.')
                : translate('{0} commands are left out here. Work them out and type them.', count)}
            </span>
          ) : (
            <CommandLine command={run} />
          )}
          {hasButton && lacksValue && (
            <button type="button" class="button" aria-disabled="true" aria-describedby="lacks-value">
              {translate('Run')}
            </button>
          )}
          {hasButton && !lacksValue && (
            <PostButton message={{ type: 'runCommand', command: run }} label={translate('Run {0}', run)}>
              {translate('Run')}
            </PostButton>
          )}
        </div>
      ))}
      {commands.some(({ lacksValue }) => lacksValue) && (
        <p class="muted" id="lacks-value">
          {step.asks.some(({ value }) => value === undefined)
            ? translate('Fill in the box above. Your value replaces the “…”.')
            : translate('The “…” is filled in when the work before it is done.')}
        </p>
      )}
      {needsTerminal && (
        <div class="row">
          <PostButton message={{ type: 'openTerminal' }}>{translate('Open the terminal')}</PostButton>
          {hasScratchFile && (
            <PostButton name="scratch" message={{ type: 'openScratchFile' }}>
              {translate('Open {0}', 'task.yaml')}
            </PostButton>
          )}
          {needsSecondTerminal && (
            <PostButton message={{ type: 'openSecondTerminal' }}>{translate('Open a second terminal')}</PostButton>
          )}
        </div>
      )}
    </div>
  );
}

/** Hidden commands that follow each other share one row. */
function joinHidden(commands: LessonStepView['commands']): readonly CommandRow[] {
  const rows: CommandRow[] = [];
  for (const command of commands) {
    const last = rows.at(-1);
    if (command.run === '' && last?.run === '') last.count++;
    else rows.push({ ...command, count: 1 });
  }
  return rows;
}
