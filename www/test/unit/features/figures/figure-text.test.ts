import { describe, expect, test } from 'vitest';
import { asFigureText, withFields } from '../../../../stage/scene/edit-figure-text.ts';
import { FIELDS } from '../../../../stage/scene/fields.ts';
import { readFigureText, whatItTakes } from '../../../../stage/scene/figure-text.ts';

const fieldsOf = (text: string) => Object.fromEntries(readFigureText(text).fields);
const changed = (text: string, changes: Record<string, string | null>) =>
  withFields(text, new Map(Object.entries(changes)));

describe('reading', () => {
  test('whole lines set fields, also above the first statement, and buttons add up', () => {
    const text = [
      '\ufeff#| show: cluster logs',
      'raft 1',
      '  #|names：甲，乙',
      '#| buttons: Crash the leader: crash leader',
      '#| buttons: Repair: restart DOWN; heal',
      '#| Loop: true',
      '#| loop: false',
      '#| playing',
      '#| caption: "Quoted, as in YAML"',
      '#| alt: "One" and "two"',
      'servers 3 #| hide: timers',
    ].join('\r\n');
    expect(readFigureText(text).errors).toEqual([]);
    expect(fieldsOf(text)).toEqual({
      show: 'cluster logs',
      names: '甲，乙',
      buttons: 'Crash the leader: crash leader\nRepair: restart DOWN; heal',
      loop: 'false',
      playing: '',
      caption: 'Quoted, as in YAML',
      alt: '"One" and "two"',
    });
  });

  test.each([
    ['#| clip: soon', '“clip” takes a range such as 100ms..500ms.'],
    ['#| loop: often', '“loop” takes true or false.'],
    ['#| show cluster', 'Expected a colon after “show”.'],
    ['#| shwo: cluster', 'There is no field “shwo”. Did you mean “show”?'],
    ['#| button: Crash: crash leader', 'There is no field “button”. Did you mean “buttons”?'],
    ['#| naration: own', 'There is no field “naration”. Did you mean “narration”?'],
    ['#| autoplay: true', null],
    ['#| note: check this', null],
    ['#| TODO: shorten', null],
    ['#|------|', null],
    ['#| S1 | leader |', null],
    ['# show: cluster', null],
  ])('%s', (line, message) => {
    expect(readFigureText(`raft 1\n${line}\n`)).toEqual({
      fields: new Map(),
      errors: message ? [expect.objectContaining({ line: 2, message })] : [],
      isFigure: message !== null,
    });
  });

  test('no error lists more than ten words', () => {
    for (const field of Object.values(FIELDS).flatMap(Object.values))
      expect(whatItTakes(field).split(/, | or /).length, field.name).toBeLessThanOrEqual(10);
  });

  test('a wrong button leaves the others', () => {
    const { fields, errors } = readFigureText('#| buttons: A: heal\n#| buttons: heal\n#| buttons: B: heal');
    expect(fields.get('buttons')).toBe('A: heal\nB: heal');
    expect(errors.map(({ line }) => line)).toEqual([2]);
  });

  test('`figure: false` turns the lines back into comments', () => {
    expect(readFigureText('raft 1\n#| show: logs\n#| shwo: x\n#| figure: false').isFigure).toBe(false);
  });
});

describe('editing', () => {
  test('changes a field in place, and keeps all other lines', () => {
    const text = '# Mine\r\nraft 1\r\n#|  show:  logs\r\n# note\r\n#| loop: true\r\nservers   3\r\n';
    expect(changed(text, { show: 'logs' })).toBe(text);
    expect(changed(text, { show: 'cluster', loop: null, names: 'A, B' })).toBe(
      '# Mine\r\nraft 1\r\n#| show: cluster\r\n#| names: A, B\r\n# note\r\nservers   3\r\n',
    );
  });

  test('replaces all lines of a list, and a wrong line', () => {
    const text = 'raft 1\n#| buttons: A: heal\n#| clip: soon\n#| buttons: B: heal\n';
    expect(changed(text, { buttons: '\n  C: heal\n  D: heal', clip: '1ms..2ms' })).toBe(
      'raft 1\n#| buttons: C: heal\n#| buttons: D: heal\n#| clip: 1ms..2ms\n',
    );
  });

  test.each([
    '"quoted"',
    ' padded ',
    'two\nlines\n@1ms crash S1',
    '`code` # {x} \\n',
    "'single'",
    '|',
    '>-',
    'null',
    '[a]',
    '"',
    '中文：好',
    '',
  ])('the caption %j stays text', (caption) => {
    const text = changed('raft 1\n', { caption });
    expect(text.split('\n')).toHaveLength(3);
    expect(fieldsOf(text)).toEqual({ caption });
  });

  test('a figure without fields says that it is one', () => {
    expect(asFigureText('raft 1\n', new Map([['figure', '']]))).toBe('raft 1\n#| figure: true\n');
    expect(asFigureText('raft 1\n', new Map(Object.entries({ figure: '', loop: '' })))).toBe(
      'raft 1\n#| loop: true\n',
    );
  });
});
