// The WebAssembly module that reads traces.

import address from '../../pkg/raft_import_wasm_bg.wasm?url';
import { compiled } from './compiled.ts';

export const importModule = (): Promise<WebAssembly.Module> => compiled(address);
