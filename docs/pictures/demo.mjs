// @ts-check
// Takes the pictures of a pull request and of the console from a running demo. make.sh starts it.
import { chromium } from 'playwright-core';

const [executablePath, folder, pullRequest, consoleUrl] = process.argv.slice(2);
const browser = await chromium.launch({ executablePath, args: ['--no-proxy-server', '--disable-quic'] });
// Gitea's certificate is the local cluster's own.
const page = await browser.newPage({ ignoreHTTPSErrors: true });

/** @type {(address: string, width: number, height: number) => Promise<void>} */
const open = async (address, width, height) => {
  await page.setViewportSize({ width, height });
  const response = await page.goto(new URL(address, consoleUrl).href, { waitUntil: 'networkidle' });
  if (!response?.ok()) throw new Error(`${address} answered ${response?.status()}; check the URLs`);
};
/** @type {(name: string) => Promise<Buffer>} */
const save = (name) => page.screenshot({ path: `${folder}/${name}.png` });

await open(pullRequest, 1200, 1450);
await save('pull-request');
await open('/', 1280, 448);
await save('console-waiting');
const change = String(await page.locator('main a[href^="/changes/"]').last().getAttribute('href'));
await open(change, 1280, 900);
await save('console-change');
await open('/stacks/prod', 1280, 455);
await save('console-stack');
await open('/ledger', 1280, 525);
await save('console-ledger');

await page.emulateMedia({ colorScheme: 'dark' });
let phones = '';
for (const address of ['/changes', change, '/stacks']) {
  await open(address, 390, 700);
  phones += `<img src="data:image/png;base64,${(await page.screenshot()).toString('base64')}">`;
}
// The console's content security policy would block these images.
await page.goto('about:blank');
await page.setViewportSize({ width: 1210, height: 700 });
await page.setContent(`<body style="margin: 0; display: flex; gap: 20px; background: white">${phones}</body>`);
await save('console-phone');
await browser.close();
