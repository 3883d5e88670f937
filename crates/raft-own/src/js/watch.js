// Records each call of the program, and prints it as one line of JSON: a `CallRecord` of `typescript.rs`. To know the lines, the program calls
// `raftLine(n)` before the statement in line n, and `raftLine(-n)` behind it, if somebody has written these calls into it.
{
  const MOST_LINES = 2000; // in one call
  const { log } = console;
  const { send } = globalThis;
  let call; // what is recorded at the moment
  let me;
  let line = null;
  let before; // the state as it was last looked at

  const literal = (value, depth = 0) => {
    if (typeof value === 'string') return JSON.stringify(value);
    if (typeof value === 'function') return 'a function';
    if (typeof value !== 'object' || value === null) return String(value);
    if (depth > 3) return '…';
    const inner = (item) => literal(item, depth + 1);
    if (value instanceof Set) return `new Set([${[...value].map(inner).join(', ')}])`;
    if (value instanceof Map) return `new Map([${[...value].map(inner).join(', ')}])`;
    if (Array.isArray(value)) return `[${value.map(inner).join(', ')}]`;
    const defined = Object.keys(value).filter((name) => value[name] !== undefined);
    const fields = defined.map((name) => `${name}: ${inner(value[name])}`);
    return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
  };
  const NEVER = ['id', 'peers'];
  const LISTS = ['log', 'nextIndex', 'matchIndex']; // a reader wants to know which place has changed
  const stateOf = () => {
    const state = {};
    for (const name in me) {
      if (NEVER.includes(name)) continue;
      const value = me[name];
      if (!LISTS.includes(name)) state[name] = literal(value);
      else state[name] = Array.isArray(value) ? [...value] : { ...value };
    }
    return state;
  };
  const look = () => {
    const state = stateOf();
    const changed = (name, was, now) => call.changes.push({ line, name, was, now });
    for (const name in { ...before, ...state }) {
      const [was, now] = [before[name], state[name]];
      if (!LISTS.includes(name)) {
        if (was !== now) changed(name, was ?? 'undefined', now ?? 'undefined');
        continue;
      }
      for (const place in { ...was, ...now })
        if (was?.[place] !== now?.[place])
          changed(`${name}[${place}]`, literal(was?.[place]), literal(now?.[place]));
    }
    before = state;
  };
  const step = (number) => {
    if (number < 0) line = -number;
    look();
    if (number < 0) return;
    line = number;
    if (call.lines.at(-1) !== number) call.lines.push(number);
    if (call.lines.length >= MOST_LINES) globalThis.raftLine = undefined; // so that it costs no more steps
  };

  const OMITTED = ['from', 'candidateId', 'leaderId'];
  const begin = (name, state, received) => {
    const isMessage = typeof received === 'object';
    const fields = isMessage ? Object.entries(received).filter(([field]) => !OMITTED.includes(field)) : [];
    const argument = isMessage ? Object.fromEntries(fields) : received;
    call = {
      name,
      from: isMessage ? received.from : null,
      argument: received === undefined ? '' : literal(argument),
      returned: '',
      lines: [],
      changes: [],
      sent: [],
      printed: [],
    };
    [me, line] = [state, null];
    before = stateOf();
    globalThis.raftLine = step;
  };
  const end = () => {
    if (call === undefined) return;
    globalThis.raftLine = undefined;
    look();
    const done = call;
    call = undefined;
    log(JSON.stringify(done));
  };
  const watched =
    (name, run) =>
    (state, ...args) => {
      begin(name, state, args[0]);
      const returned = run(state, ...args);
      if (returned !== undefined) call.returned = literal(returned);
      end();
      return returned;
    };

  globalThis.send = (to, kind, fields) => {
    send(to, kind, fields);
    call?.sent.push({ line, to, kind, fields: literal(fields) });
  };
  globalThis.console = {
    log: (...values) => {
      const text = values.map((value) => (typeof value === 'string' ? value : literal(value))).join(' ');
      call?.printed.push({ line, text });
    },
  };
  globalThis.raftLine = undefined;
  globalThis.raftWatch = {
    begin: (functions, constants) => {
      const all = Object.entries(functions).map(([name, run]) => [name, run && watched(name, run)]);
      globalThis.raftBridge.begin(Object.fromEntries(all), constants);
    },
    end,
  };
}
