// The service worker, without a browser: `node tests/offline/all.js`.

import "./extent.js";
import "./reuse.js";
import "./update.js";
