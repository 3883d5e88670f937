export default {
  head: ['<script type="module" src="https://your.host/raft/embed/markdown.js"></script>'],
  // Shiki refuses a language that it does not know.
  markdown: { shiki: { langs: [{ name: 'raft', scopeName: 'source.raft', patterns: [] }] } },
  outDir: 'public',
};
