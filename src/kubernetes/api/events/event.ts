import { eventColumns, validateLegacyEvent } from '../core/event.ts';
import { defineResource } from '../define-resource.ts';
import type { ColumnDefinition } from '../resource-definition.ts';
import { validateImmutable, validateImmutableFields } from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { sameValue } from '../same-value.ts';
import type { Event, EventsV1Event } from '../types.ts';
import { definedFields } from '../with-fields.ts';

/** Converts an event of events.k8s.io to a core event for the store. Kubernetes: pkg/apis/events/v1, conversion.go. */
export function coreEventOf(event: EventsV1Event): Event {
  const {
    regarding,
    note,
    reportingController,
    deprecatedSource,
    deprecatedFirstTimestamp,
    deprecatedLastTimestamp,
    deprecatedCount,
    ...same
  } = event;
  return {
    ...same,
    apiVersion: 'v1',
    kind: 'Event',
    involvedObject: regarding ?? {},
    ...definedFields({
      message: note,
      reportingComponent: reportingController,
      source: deprecatedSource,
      firstTimestamp: deprecatedFirstTimestamp,
      lastTimestamp: deprecatedLastTimestamp,
      count: deprecatedCount,
    }),
  };
}

/** Converts a stored core event to an event of events.k8s.io. */
export function eventsV1EventOf(event: Event): EventsV1Event {
  const {
    involvedObject,
    message,
    reportingComponent,
    source,
    firstTimestamp,
    lastTimestamp,
    count,
    eventTime,
    series,
    ...same
  } = event;
  return {
    ...same,
    apiVersion: 'events.k8s.io/v1',
    kind: 'Event',
    eventTime: eventTime as string,
    regarding: involvedObject,
    ...definedFields({
      series: series && { count: series.count ?? 0, lastObservedTime: series.lastObservedTime as string },
      note: message,
      reportingController: reportingComponent,
      deprecatedSource: source,
      deprecatedFirstTimestamp: firstTimestamp,
      deprecatedLastTimestamp: lastTimestamp,
      deprecatedCount: count,
    }),
  };
}

const columns = eventColumns.map(
  (column): ColumnDefinition<EventsV1Event> => ({
    ...column,
    cell: (event, nowMs) => column.cell(coreEventOf(event), nowMs),
  }),
);

/** These events are stored as core events. Kubernetes: events.k8s.io/v1 in pkg/registry/core/event. */
export const eventsV1Events = defineResource<EventsV1Event>({
  group: 'events.k8s.io',
  resource: 'events',
  kind: 'Event',
  namespaced: true,
  shortNames: ['ev'],
  storagePrefix: '/registry/events',
  conversion: {
    toStorage: (object) => coreEventOf(object),
    fromStorage: (stored) => eventsV1EventOf(stored as Event),
  },
  selectableFields: {
    'regarding.kind': (event) => event.regarding?.kind ?? '',
    'regarding.namespace': (event) => event.regarding?.namespace ?? '',
    'regarding.name': (event) => event.regarding?.name ?? '',
    'regarding.uid': (event) => event.regarding?.uid ?? '',
    'regarding.apiVersion': (event) => event.regarding?.apiVersion ?? '',
    'regarding.resourceVersion': (event) => event.regarding?.resourceVersion ?? '',
    'regarding.fieldPath': (event) => event.regarding?.fieldPath ?? '',
    reason: (event) => event.reason ?? '',
    reportingController: (event) => event.reportingController ?? '',
    type: (event) => event.type ?? '',
  },
  columns,
  strategy: {
    validateCreate: (event) => validateCreate(coreEventOf(event)),
    validateUpdate: (next, old) => validateUpdate(coreEventOf(next), coreEventOf(old)),
    allowCreateOnUpdate: true,
  },
});

/** Kubernetes: core validation, ValidateEventCreate. */
function validateCreate(event: Event): FieldError[] {
  const errors = validateLegacyEvent(event, 'reportingController');
  for (const error of validateObjectMeta(event.metadata, true, nameIsDnsSubdomain)) errors.push(error);
  validateSeries(event, errors);
  if (!event.eventTime) errors.push(required('eventTime'));
  if (event.type !== 'Normal' && event.type !== 'Warning')
    errors.push(invalid('type', '', `has invalid value: ${event.type ?? ''}`));
  for (const field of ['firstTimestamp', 'lastTimestamp', 'count'] as const)
    if (event[field]) errors.push(invalid(field, '', 'needs to be unset'));
  if (event.source?.component || event.source?.host) errors.push(invalid('source', '', 'needs to be unset'));
  return errors;
}

/** Only the series may change. Kubernetes: core validation, ValidateEventUpdate. */
function validateUpdate(next: Event, old: Event): FieldError[] {
  const errors = validateLegacyEvent(next, 'reportingController');
  for (const error of validateObjectMetaUpdate(next.metadata, old.metadata)) errors.push(error);
  if (!sameValue(next.series, old.series)) validateSeries(next, errors);
  validateImmutableFields(next, old, '', errors, ['involvedObject', 'reason', 'message', 'source', 'firstTimestamp']);
  // Upstream checks the reason twice.
  validateImmutableFields(next, old, '', errors, [
    'lastTimestamp',
    'count',
    'reason',
    'type',
    'eventTime',
    'action',
    'related',
  ]);
  validateImmutable(next.reportingComponent, old.reportingComponent, 'reportingController', errors);
  validateImmutable(next.reportingInstance, old.reportingInstance, 'reportingInstance', errors);
  return errors;
}

function validateSeries(event: Event, errors: FieldError[]): void {
  if (!event.series) return;
  if ((event.series.count ?? 0) < 2) errors.push(invalid('series.count', '', 'should be at least 2'));
  if (!event.series.lastObservedTime) errors.push(required('series.lastObservedTime'));
}
