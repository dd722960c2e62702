// Answers one line of JSON per line of JSON: the text in, what HashiCorp's own parser reads out of it, and the functions that it calls.
import { createInterface } from 'node:readline';
import { createRequire } from 'node:module';

const { parse, getExpressionAst } = createRequire(process.argv[2] + '/package.json')('@cdktf/hcl2json');

// Its converter leaves expressions as texts with ${…} in them.
function* templates(value) {
  if (typeof value === 'string') {
    if (/[$%]\{/.test(value)) yield value;
  } else if (value !== null && typeof value === 'object') {
    for (const [key, inside] of Object.entries(value)) {
      yield* templates(key);
      yield* templates(inside);
    }
  }
}

function called(node, names) {
  if (node?.type === 'function') names.add(node.meta.name);
  for (const child of node?.children ?? []) called(child, names);
}

// Mutations of one file have most of their texts in common.
const known = new Map();

async function calls(body) {
  const all = new Set();
  for (const text of templates(body)) {
    if (!known.has(text)) {
      const names = new Set();
      try {
        called(await getExpressionAst('main.tf', `<<HOLDPOINT_ORACLE\n${text}\nHOLDPOINT_ORACLE\n`), names);
      } catch {
        // No opinion on this one.
      }
      if (known.size > 10000) known.clear();
      known.set(text, names);
    }
    known.get(text).forEach(name => all.add(name));
  }
  return [...all];
}

for await (const line of createInterface({ input: process.stdin })) {
  let answer;
  try {
    const body = await parse('main.tf', JSON.parse(line));
    answer = { body, calls: await calls(body) };
  } catch (e) {
    // Its converter cannot say everything that the parser has read: then it has no opinion.
    answer = String(e).includes('convert to HCL') ? { unable: true } : { refused: true };
  }
  process.stdout.write(JSON.stringify(answer) + '\n');
}
process.exit(0);
