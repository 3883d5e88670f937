// Entry point of the element for other websites. Importing it defines the element.

import '../base/engine/wasm-url.ts'; // downloads together with the element
import { defineElement } from './define.ts';

defineElement(import.meta.url);
