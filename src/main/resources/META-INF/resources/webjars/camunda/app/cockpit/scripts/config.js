// Replaces Cockpit's empty default settings to set our name and add our tab.

export default {
  app: {
    name: 'Quiesce',
    vendor: ' '
  },
  customScripts: ['scripts/commands/commands.js']
};
