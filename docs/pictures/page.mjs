// Turns NAME.md into NAME.html in GitHub's style, with its alert boxes and diff colours.
import {readFileSync, writeFileSync} from 'node:fs';
import {createRequire} from 'node:module';
const {marked} = createRequire(process.cwd() + '/')('marked');
const [name] = process.argv.slice(2);
const style = readFileSync('node_modules/github-markdown-css/github-markdown-light.css', 'utf8');
const box = (all, kind, text) =>
  `<div class="markdown-alert markdown-alert-${kind.toLowerCase()}"><p class="markdown-alert-title">${kind[0] + kind.slice(1).toLowerCase()}</p><p>${text}</div>`;
const colours = {'+': 'pl-mi1', '-': 'pl-md', '!': 'pl-mc'};
const diff = block => block.replace(/^[-+!].*/gm, line => `<span class="${colours[line[0]]}">${line}</span>`);
const page = marked.parse(readFileSync(`${name}.md`, 'utf8'))
  .replace(/(?<=<code class="language-diff">)[^<]*/g, diff)
  .replace(/<blockquote>\s*<p>\[!(\w+)\]\s*([\s\S]*?)<\/blockquote>/g, box);
writeFileSync(`${name}.html`, `<!doctype html><meta charset="utf-8"><style>${style} body.markdown-body{margin:0;padding:24px 32px;max-width:900px}</style>
<body class="markdown-body">${page}`);
