// Leaves single servers and clients out of a frame. They still take part in the run, and count for majorities.

import type { Frame } from '../../generated/engine.ts';

/** `hidden` has the words of `hide`. The same frame gives the same object, so that diagrams can tell when to draw again. */
export function hiding(hidden: readonly string[]): (frame: Frame) => Frame {
  const isShown = ({ id }: { id: string }) => !hidden.includes(id);
  const joinsShown = ({ from, to }: { from: string; to: string }) =>
    !hidden.includes(from) && !hidden.includes(to);
  const parts = new WeakMap<Frame, Frame>();
  return (frame) => {
    if (frame.servers.every(isShown) && frame.clients.every(isShown)) return frame;
    const part = parts.get(frame) ?? {
      ...frame,
      // No diagram can be laid out without servers. A figure reports that to its author.
      servers: frame.servers.some(isShown) ? frame.servers.filter(isShown) : frame.servers,
      clients: frame.clients.filter(isShown),
      messages: frame.messages.filter(joinsShown),
      lost: frame.lost.filter(joinsShown),
      cuts: frame.cuts.filter(joinsShown),
    };
    parts.set(frame, part);
    return part;
  };
}
