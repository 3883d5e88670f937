export default {
  head: [['script', { type: 'module', src: 'https://your.host/raft/embed/markdown.js' }]],
};
