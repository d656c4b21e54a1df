import js from "@eslint/js";
import globals from "globals";

// Scripts that predate this check. tsconfig.json exempts them too.
const exempt = [
  "crates/xtask/src/optimise.mjs",
  "static/page/start.js",
  "static/sw.js",
  "tests/e2e/tests/browser/support/focus.js",
  "tests/e2e/tests/browser/support/layout.js",
  "tests/e2e/tests/browser/support/pixels.js",
];

export default [
  { ignores: ["dist/", "target/", ...exempt] },
  js.configs.recommended,
  { languageOptions: { globals: globals.browser } },
  { files: ["crates/website/assembler-wasm/run.mjs"], languageOptions: { globals: globals.node } },
  { files: ["tests/e2e/tests/browser/any_browser/*.js"], languageOptions: { sourceType: "script" } },
  { files: ["examples/nodes/*.js"], languageOptions: { sourceType: "commonjs" } },
];
