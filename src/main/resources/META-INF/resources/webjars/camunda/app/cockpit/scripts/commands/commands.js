// The tab "Commands" of a process instance: the commands of its run, with their output.

import { CommandList } from '../../../../../assets/runs/commands.js';
import { element, setText, show } from '../../../../../assets/runs/elements.js';
import { runTab } from '../../../../../assets/runs/tab.js';

export default runTab({
  id: 'quiesce-commands',
  pluginPoint: 'cockpit.processInstance.runtime.tab',
  label: 'Commands',
  lookupPath: ({ processInstanceId }) => `runs/of-instance/${encodeURIComponent(processInstanceId)}`,

  fill(host, source, instance, showError) {
    const count = element('p', { class: 'q-quiet' });
    const older = element('button', { type: 'button', text: 'Show older commands', hidden: true });
    host.append(count);
    const commands = new CommandList(host, source);
    host.append(older);

    function showCount() {
      setText(count, `${commands.known.size} of ${commands.count} commands of the run`);
      show(older, commands.count > commands.known.size);
    }
    older.addEventListener('click', () => commands.loadOlder().then(showCount, showError));
    return source.follow(async live => {
      await commands.take(live);
      showCount();
      showError(null);
    }, showError);
  },
});
