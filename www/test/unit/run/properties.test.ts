import { expect, test } from 'vitest';
import { propertiesOf } from '../../../run/explain/properties.ts';
import { PROPERTY_COUNTS } from '../../../stage/panels/violations.ts';

test('the count of properties matches the list', () => {
  for (const protocol of ['raft', 'twoPhaseCommit'] as const)
    expect(propertiesOf(protocol), protocol).toHaveLength(PROPERTY_COUNTS[protocol]);
});
