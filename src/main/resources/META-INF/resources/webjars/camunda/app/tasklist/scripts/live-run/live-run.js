// The tab "Live run" of a task: the diagram, the drain and the latest commands.

import { CommandList } from '../../../../../assets/runs/commands.js';
import { RunDiagram } from '../../../../../assets/runs/diagram.js';
import { DrainView } from '../../../../../assets/runs/drain.js';
import { element } from '../../../../../assets/runs/elements.js';
import { runTab } from '../../../../../assets/runs/tab.js';

const MAX_COMMANDS = 8;

export default runTab({
  id: 'quiesce-live-run',
  pluginPoint: 'tasklist.task.detail',
  label: 'Live run',
  lookupPath: ({ taskId }) => `runs/of-task/${encodeURIComponent(taskId)}`,

  fill(host, source, instance, showError) {
    const addSection = title => host.appendChild(element('section', {}, element('h2', { text: title })));
    const diagram = new RunDiagram(addSection('Diagram'), source, { only: instance });
    const drain = new DrainView(addSection('Remaining'), source, showError);
    const commands = new CommandList(addSection('Recent commands'), source, { unfoldsRunning: true });
    const stop = source.follow(async live => {
      diagram.update(live);
      await drain.update(live);
      commands.replace([...live.commands.slice(0, MAX_COMMANDS), ...live.running ?? []]);
      showError(null);
    }, showError);
    return () => {
      stop();
      diagram.destroy();
      drain.destroy();
    };
  },
});
