// The WebAssembly module that runs in workers.

import address from '../../pkg/raft_worker_wasm_bg.wasm?url';
import { compiled } from './compiled.ts';

/** The compiled module. */
export const workerModule = (): Promise<WebAssembly.Module> => compiled(address);

/** Begins to load the module, so that the first search or experiment starts earlier. If that fails, the first one reports it. */
export const prepareWorkers = (): void => void workerModule().catch(() => undefined);
