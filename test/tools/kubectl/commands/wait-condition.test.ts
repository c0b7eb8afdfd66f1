import { describe, expect, it } from 'vitest';
import type { KubernetesObject } from '../../../../src/kubernetes/api/index.ts';
import { readCondition } from '../../../../src/tools/kubectl/commands/wait/condition.ts';

const isMet = (text: string, object: object): boolean => {
  const condition = readCondition(text);
  if (typeof condition === 'string') throw new Error('not a test');
  return condition(object as KubernetesObject);
};

const deployment = (generation: number) => ({
  metadata: { name: 'web', generation },
  status: { observedGeneration: 2, replicas: 3, conditions: [{ type: 'Available', status: 'True' }] },
});

describe('kubectl wait --for', () => {
  it('finds conditions whatever their case', () => {
    expect(isMet('condition=available', deployment(2))).toBe(true);
    expect(isMet('condition=Available=true', deployment(2))).toBe(true);
    expect(isMet('condition=Available=False', deployment(2))).toBe(false);
    expect(isMet('condition=Progressing', deployment(2))).toBe(false);
  });

  it('does not count what was said of an older generation', () => {
    expect(isMet('condition=Available', deployment(3))).toBe(false);
  });

  it('splits a JSONPath from its value at a single =', () => {
    expect(isMet('jsonpath={.status.replicas}=3', deployment(2))).toBe(true);
    expect(isMet('jsonpath={.status.conditions[?(@.type=="Available")].status}=True', deployment(2))).toBe(true);
    expect(isMet('jsonpath=.status.replicas', deployment(2))).toBe(true);
    expect(isMet('jsonpath=.status.none', deployment(2))).toBe(false);
    expect(() => readCondition('jsonpath={.a}=1=2')).toThrow('jsonpath wait format must be');
  });
});
