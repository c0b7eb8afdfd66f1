import { describe, expect, it } from 'vitest';
import { messageTextLengthMax, parseClusterHostMessage } from '../../../src/formats/messages/index.ts';
import { parseGraphPanelMessage, parseLessonPanelMessage } from '../../../src/editor/protocol/index.ts';

const ref = { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: 'web' };
const said = (run: () => unknown) => {
  try {
    return run();
  } catch (error) {
    return error instanceof Error ? `${error.name}: ${error.message}` : error;
  }
};

describe('messages of the graph panel', () => {
  const check = (message: unknown, expected: unknown) =>
    expect(said(() => parseGraphPanelMessage(message))).toEqual(expected);
  it('are taken as they should be', () => {
    for (const message of [
      { type: 'ready' },
      { type: 'startCluster' },
      { type: 'fix', reason: 'image-name', object: ref, fix: 1 },
      { type: 'locate', reason: 'image-name', object: ref },
      { type: 'learn', lesson: 'pods' },
      { type: 'askChoices', ref },
      { type: 'choose', ref, id: 'NodeStopped' },
      { type: 'hurry', speed: 20 },
      { type: 'look', revision: '86' },
      { type: 'follow', revision: '86' },
      {
        type: 'openPast',
        object: { group: 'apps', resource: 'deployments', namespace: 'default', name: 'web', revision: '86' },
      },
      { type: 'action', action: 'logs', ref },
      { type: 'problem', message: 'x' },
    ])
      check(message, message);
  });
  it('lose fields that nobody knows', () =>
    check(
      { type: 'action', action: 'delete', ref: { ...ref, evil: 1 }, more: 2 },
      { type: 'action', action: 'delete', ref },
    ));
  it('of other shapes are refused', () => {
    check(null, 'ProtocolError: a message must be an object');
    check('ready', 'ProtocolError: a message must be an object');
    check({ type: 'eval' }, 'ProtocolError: unknown message "eval"');
    check({ type: 'action', action: 'run', ref }, 'ProtocolError: unknown action "run"');
    check({ type: 'choose', ref }, 'ProtocolError: id must be a string');
    check({ type: 'hurry', speed: 1000 }, 'ProtocolError: speed must be from 1 to 20');
    check({ type: 'look', revision: 'now' }, 'ProtocolError: revision must be a number');
    check({ type: 'action', action: 'logs', ref: { ...ref, name: 5 } }, 'ProtocolError: name must be a string');
    check(
      { type: 'problem', message: 'x'.repeat(messageTextLengthMax + 1) },
      `ProtocolError: message must have at most ${messageTextLengthMax} characters`,
    );
  });
});

describe('messages of the lesson panel', () => {
  const check = (message: unknown, expected: unknown) =>
    expect(said(() => parseLessonPanelMessage(message))).toEqual(expected);
  it('are taken as they should be', () => {
    for (const message of [
      { type: 'ready' },
      { type: 'reset' },
      { type: 'runCommand', command: 'kubectl get pods' },
      { type: 'revealHint' },
      { type: 'next', from: { lessonId: 'pods', stepId: 'run' } },
      { type: 'choose', question: '', option: 'two' },
      { type: 'write', part: 'ip', text: '10.244.1.2' },
      { type: 'openStep', stepId: 'run' },
      { type: 'openLink', url: 'https://kubernetes.io/' },
      { type: 'showObject', object: 'pod' },
    ])
      check(message, message);
  });
  it('of other shapes are refused', () => {
    check(
      { type: 'openLink', url: 'command:workbench.action.terminal.new' },
      'ProtocolError: url must begin with https://',
    );
    check({ type: 'choose', question: '', option: 2 }, 'ProtocolError: option must be a string');
    check({ type: 'next', from: { lessonId: 'pods' } }, 'ProtocolError: stepId must be a string');
    check({ type: 'runCommand' }, 'ProtocolError: command must be a string');
  });
});

describe('messages of the cluster host', () => {
  const check = (message: unknown, expected: unknown) =>
    expect(said(() => parseClusterHostMessage(message))).toEqual(expected);
  it('are taken as they should be', () => {
    for (const message of [
      { type: 'waiting', holderPid: 7 },
      { type: 'ready', kubeconfig: '/k' },
      { type: 'damaged', report: 'etcd/log is damaged at byte 5' },
      { type: 'failed', message: 'the port is taken' },
    ])
      check(message, message);
  });
  it('of other shapes are refused', () => {
    check({ waiting: true }, 'ProtocolError: type must be a string');
    check({ type: 'waiting' }, 'ProtocolError: holderPid must be a whole number of 0 or more');
    check({ type: 'sleeping' }, 'ProtocolError: unknown message "sleeping"');
  });
});
