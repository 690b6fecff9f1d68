// The tab "Live run" of a task: the diagram, the drain and the latest commands.

import { CommandList } from '../../../../../assets/runs/commands.js';
import { RunDiagram } from '../../../../../assets/runs/diagram.js';
import { DrainView } from '../../../../../assets/runs/drain.js';
import { element, show } from '../../../../../assets/runs/elements.js';
import { runTab } from '../../../../../assets/runs/tab.js';

const MAX_COMMANDS = 8;

export default runTab({
  id: 'quiesce-live-run',
  pluginPoint: 'tasklist.task.detail',
  label: 'Live run',
  lookupPath: ({ taskId }) => `runs/of-task/${encodeURIComponent(taskId)}`,

  fill(host, source, instance, showError) {
    const view = new LiveRunView(host, source, instance, showError);
    const stop = source.follow(live => view.update(live), showError);
    return () => {
      stop();
      view.destroy();
    };
  },
});

class LiveRunView {

  constructor(host, source, instance, showError) {
    const addSection = title => host.appendChild(element('section', {}, element('h2', { text: title })));
    this.source = source;
    this.showError = showError;
    this.chosenDrain = null;
    this.diagram = new RunDiagram(addSection('Where it is'), source, { only: instance });
    this.drainSection = addSection('What is left');
    this.drain = new DrainView(this.drainSection, this.drainSection.querySelector('h2'), name => {
      this.chosenDrain = name;
      this.update(this.latest).catch(showError);
    });
    this.commands = new CommandList(addSection('Last commands'), source);
  }

  async update(live) {
    this.latest = live;
    this.diagram.update(live);
    const needsFetch = this.chosenDrain !== null && this.chosenDrain !== live.drain?.name;
    const withDrain = needsFetch ? await this.source.live({ drain: this.chosenDrain }) : live;
    show(this.drainSection, withDrain.drain !== null);
    this.drain.update(withDrain);
    this.commands.replace(live.commands.slice(0, MAX_COMMANDS));
    this.showError(null);
  }

  destroy() {
    this.diagram.destroy();
    this.drain.destroy();
  }
}
