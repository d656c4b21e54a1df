// The live room's scripts, without a browser or a broker: `node tests/live/all.js`.

import "./invitation.js";
import "./lab-archive.js";
import "./lab.js";
import "./leaving.js";
import "./member-state.js";
import "./pacing.js";
import "./released-batches.js";
import "./released-messages.js";
import "./released-storage.js";
import "./stall.js";
import "./transport.js";
import "./trust.js";
