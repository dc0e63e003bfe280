// Tests the built site in Chromium. CHROMIUM is the path of the browser, if it is not Debian's.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { after, before, test } from 'node:test';
import { chromium } from 'playwright-core';
import { serve } from 'vitepress';

let server;
let browser;
let page;
let address;

before(async () => {
  ({ server } = await serve({ root: import.meta.dirname, port: 0 }));
  address = `http://localhost:${server.address().port}/`;
  browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium' });
  page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
  page.setDefaultTimeout(120_000);
});

after(async () => {
  await browser?.close();
  server?.close();
});

test('the navigation leads from the first page to a guide', async () => {
  await page.goto(address, { waitUntil: 'networkidle' });

  await page.locator('.VPSidebar').getByRole('link', { name: 'Jobs', exact: true }).click();

  await page.locator('h1', { hasText: 'Jobs' }).waitFor();
  assert.equal(page.url(), `${address}docs/jobs.html`);
});

test('the search finds a page by a word of its text', async () => {
  await page.goto(address, { waitUntil: 'networkidle' });

  await page.getByRole('button', { name: 'Search' }).click();
  await page.locator('#localsearch-input').fill('misfire');

  await assert.doesNotReject(page.locator('.result[href^="/docs/comparison.html"]').first().waitFor());
});

test('every diagram is drawn', async () => {
  const folder = `${import.meta.dirname}/target/pages`;
  const countDiagrams = (name) => fs.readFileSync(`${folder}/${name}`, 'utf8').match(/^```mermaid$/gm)?.length ?? 0;
  const names = fs.readdirSync(folder, { recursive: true }).filter((name) => name.endsWith('.md') && countDiagrams(name) > 0);
  assert.notEqual(names.length, 0);

  for (const name of names) {
    await page.goto(address + name.replace(/md$/, 'html'));
    const last = page.locator('.diagram > svg').nth(countDiagrams(name) - 1);
    await assert.doesNotReject(last.waitFor(), `a diagram of ${name} is invalid`);
  }
});
