import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { GraphItem } from '../../../src/editor/graph/index.ts';
import type { GraphEvent } from '../../../src/editor/protocol/index.ts';
import { translate } from '../../shared/translate.ts';
import type { EventWatch } from './event-watch.ts';

/** The last events of a workload, the latest last. Their ages change each second, so they are not announced. */
export function EventList({ events }: { readonly events: readonly GraphEvent[] }): JSX.Element | null {
  if (events.length === 0) return null;
  return (
    <ul class="events" aria-label={translate('Last events')} aria-live="off">
      {events.map(({ age, count, isWarning, reason, object, message }, at) => (
        <li key={at} title={`${object}\n${message}`}>
          <span class="age">{age}</span>{' '}
          <span>
            <b class={isWarning ? 'warning' : ''}>
              {isWarning && 'Warning '}
              {reason}
              {count > 1 && ` ×${count}`}
            </b>{' '}
            {message} <i>{object}</i>
          </span>
        </li>
      ))}
    </ul>
  );
}

/** The events of the workload whose card is open in the tab *Objects*. */
export function WatchedEvents({ watch, item }: { readonly watch: EventWatch; readonly item: GraphItem }): JSX.Element {
  const [, redraw] = useState({});
  useEffect(() => {
    const listener = watch.onDidChange(() => redraw({}));
    watch.want('objects', [item]);
    return () => {
      listener.dispose();
      watch.want('objects', []);
    };
  }, [watch, item.uid]);
  return <EventList events={watch.of(item)} />;
}
