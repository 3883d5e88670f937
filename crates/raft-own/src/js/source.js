// Reads the text of a program before it runs. Refuses what would go wrong without a word: state that servers would share, and functions that
// nobody calls. Answers the arguments of `begin` in `host.js`, as a text: the program's functions and constants.
globalThis.raftBridge.call = (source = '') => {
  const { FUNCTIONS, fail, similar } = globalThis.raftBridge;
  const lineOf = (found) => source.slice(0, found.index).split('\n').length;
  const isMeant = (name) =>
    FUNCTIONS.some((known) => name.toLowerCase().includes(known.toLowerCase()) || similar(name, known));
  const called = `It calls ${FUNCTIONS.join(', ')}`;

  const shared =
    /^(?:let|var)\s+([\w$]+)/m.exec(source) ??
    /^const\s+([\w$]+)\s*=\s*new\s+(?:Map|Set|Array)\b/m.exec(source);
  if (shared)
    fail(
      `"${shared[1]}" would be shared by all servers. Keep it in the state: me.${shared[1]}`,
      lineOf(shared),
    );
  const found = [...source.matchAll(/^(?:function|const|class)\s+([A-Z]\w*)/gm)];
  const unknown = found.find(([, name]) => !FUNCTIONS.includes(name) && isMeant(name));
  if (unknown) fail(`the world never calls ${unknown[1]}. ${called}`, lineOf(unknown));
  if (!found.some(([, name]) => FUNCTIONS.includes(name)))
    fail(`the world finds no function to call. ${called}`);

  const functions = FUNCTIONS.map((name) => `${name}: typeof ${name} === "function" ? ${name} : undefined`);
  const constants = [...source.matchAll(/^const\s+([\w$]+)\s*=/gm)].map(([, name]) => name);
  return `{ ${functions} }, [${constants}]`;
};
