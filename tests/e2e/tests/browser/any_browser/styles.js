// The declarations that this browser rejects. It drops those as it parses a sheet, so the text is
// read here instead of through the CSSOM.

/* exported unsupportedDeclarations */

/** Keeps a rejected value with many variables from taking for ever. */
const TRIES_MAX = 20_000;

/** Whether a block holds descriptors instead of properties, or is meant for other browsers. */
function isExempt(prelude) {
  const condition = prelude.match(/^@supports(.*)/s)?.[1];
  return condition ? !CSS.supports(condition) : /^@(font-face|page|property)/.test(prelude);
}

function declarationsOf(css) {
  const tokens = /\/\*.*?\*\/|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|url\([^"')]*\)|./gs;
  const [declarations, blocks] = [[], []];
  let text = "";
  for (const [token] of css.matchAll(tokens)) {
    if (token === "{") {
      blocks.push(text.trim());
      text = "";
    } else if (token === ";" || token === "}") {
      const [, property, value] = text.trim().match(/^([\w-]+)\s*:\s*(.*?)\s*(?:!important)?$/s) ?? [];
      if (property && !blocks.some(isExempt)) declarations.push({ property, value });
      if (token === "}") blocks.pop();
      text = "";
    } else if (!token.startsWith("/*")) {
      text += token;
    }
  }
  return declarations;
}

/**
 * What a value may become, because `CSS.supports` accepts anything that contains `var()`.
 * Scripts set variables too, so a length, a number, a percentage and a colour are also tried.
 */
function* expansions(value, variables, depth = 0) {
  const use = value.match(/var\(\s*(--[\w-]+)\s*(?:,((?:[^()]|\((?:[^()]|\([^()]*\))*\))*))?\)/);
  if (!use) return yield value;
  // A variable may be defined in terms of itself.
  if (depth > 16) return;
  const [whole, name, fallback] = use;
  for (const meaning of [...(variables.get(name) ?? []), fallback ?? "1px", "1", "1%", "red"]) {
    yield* expansions(value.replaceAll(whole, () => meaning), variables, depth + 1);
  }
}

/** Takes pairs of a name and a text, and returns pairs of a name and a declaration. */
function unsupportedDeclarations(sheets) {
  const all = sheets.flatMap(([name, css]) => declarationsOf(css).map((declaration) => ({ name, ...declaration })));
  const variables = new Map();
  for (const { property, value } of all) {
    if (property.startsWith("--")) variables.set(property, (variables.get(property) ?? new Set()).add(value));
  }
  const isSupported = ({ property, value }) =>
    property.startsWith("--") || expansions(value, variables).take(TRIES_MAX).some((text) => CSS.supports(property, text));
  // A property may follow its prefixed form, and then either will do.
  const isMetBy = (declaration, other) =>
    other?.value === declaration.value &&
    other.property.replace("-webkit-", "") === declaration.property.replace("-webkit-", "") &&
    isSupported(other);
  return all
    .filter((declaration, index) => ![declaration, all[index - 1], all[index + 1]].some((other) => isMetBy(declaration, other)))
    .map(({ name, property, value }) => [name, `${property}: ${value}`]);
}
