import react from '@vitejs/plugin-react'
import {defineConfig, type Plugin, type UserConfig} from 'vite'
import {SiteFolderDocument, SiteNodeDocument, SourcesDocument} from './src/api/generated.ts'

// The page is served by headwater itself, at any path, so its links are relative.
const served = {
  base: './',
  plugins: [react()],
  build: {
    outDir: '../dist',
    emptyOutDir: true,
    license: {fileName: 'LICENSES.md'},
    assetsInlineLimit: 0, // the page's policy forbids data: URLs for scripts and fonts
    chunkSizeWarningLimit: 900,
  },
  server: {proxy: {'/graphql': 'http://127.0.0.1:8080'}},
} satisfies UserConfig

const sitePolicy =
  "default-src 'none'; script-src 'self' file:; worker-src blob:; style-src 'self' file: 'unsafe-inline'; " +
  "font-src 'self' file:; img-src 'self' file: data: blob:; base-uri 'none'; form-action 'none'"

/** Makes a page that a browser opens from disk, where it refuses modules, and adds the queries whose answers are saved. */
const fromDisk: Plugin = {
  name: 'from-disk',
  transformIndexHtml: {
    order: 'post',
    handler: html => ({
      html: html.replace('type="module"', 'defer').replaceAll(' crossorigin', ''),
      tags: [{tag: 'meta', attrs: {'http-equiv': 'Content-Security-Policy', content: sitePolicy}}],
    }),
  },
  generateBundle() {
    const queries = {folder: SiteFolderDocument, node: SiteNodeDocument, sources: SourcesDocument}
    for (const [name, query] of Object.entries(queries)) {
      this.emitFile({type: 'asset', fileName: `${name}.graphql`, source: String(query).trim() + '\n'})
    }
  },
}

// The files that `headwater scan --html` copies.
const site: UserConfig = {
  ...served,
  plugins: [react(), fromDisk],
  define: {'import.meta': '{}'}, // only for preloading chunks, of which there is one
  build: {
    ...served.build,
    outDir: '../../internal/site/page',
    chunkSizeWarningLimit: 1500,
    cssCodeSplit: false,
    modulePreload: false,
    rolldownOptions: {output: {format: 'iife'}},
  },
}

// The web component: one module with its styles and its worker, beside the files of the page.
const component: UserConfig = {
  ...served,
  build: {
    ...served.build,
    emptyOutDir: false,
    license: false, // the page's list has all its libraries
    modulePreload: false,
    rolldownOptions: {input: 'src/component/element.tsx', output: {entryFileNames: 'assets/headwater-lineage.js'}},
  },
}

export default defineConfig(({mode}) => ({site, component})[mode] ?? served)
