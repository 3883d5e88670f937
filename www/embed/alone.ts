// Entry point of the page as a single file, which works without a server. It has no service worker.

import { RaftPlayground } from '../pages/play/element.ts';

customElements.define('raft-playground', RaftPlayground);
