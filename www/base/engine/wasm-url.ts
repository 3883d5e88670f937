// The URL of the engine. In the embed it contains the engine, so code that imports it statically waits for that download.

export { default } from '../../pkg/raft_wasm_bg.wasm?url';
