package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The scripts of the run page, each by itself: a browser loads them from a server that has nothing but files. */
@Tag(Part.BROWSER)
class PageScriptsIT {

    private static final Path FILES = Path.of("src/main/resources/static");

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    private HttpServer server;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", PageScriptsIT::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        Path file = FILES.resolve(path.substring(1));
        boolean isFile = path.startsWith("/assets/") && Files.isRegularFile(file);
        byte[] body = isFile
                ? Files.readAllBytes(file)
                : "<!doctype html><html lang=en data-zone=UTC><title>Run</title><body></body></html>"
                        .getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders()
                .set(
                        "Content-Type",
                        path.endsWith(".js") ? "text/javascript" : path.endsWith(".css") ? "text/css" : "text/html");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    /** Runs the body of an async function in the browser and returns its result. */
    private Object run(String body) {
        browser.driver().get("http://127.0.0.1:" + server.getAddress().getPort() + "/");
        return browser.driver()
                .executeAsyncScript("const done = arguments[0]; (async () => {" + body
                        + "})().then(done, failure => done(String(failure.stack ?? failure)));");
    }

    @Test
    void countsAndNamesTheNodesOfWhichNothingIsKnownToo() {
        assertThat(run("""
                        const { countsByPresence, namesByPresence } = await import('/assets/runs/nodes.js');
                        const at = '2026-12-19T02:00:00Z';
                        const nodes = [
                          { name: 'm1', presence: 'UP', at }, { name: 'm2', presence: 'UNKNOWN', at },
                          { name: 'm3', presence: 'DOWN', at }, { name: 'e1', presence: 'UNKNOWN', at: null },
                          { name: 'e2', presence: 'DOWN', at },
                        ];
                        return [countsByPresence(nodes), namesByPresence(nodes)];
                        """))
                .isEqualTo(List.of(
                        "1 on, 2 off, 1 unknown, 1 not seen yet",
                        "On: m1. Off: m3, e2. Unknown: m2. Not seen yet: e1."));
    }

    @Test
    void aPlanPowersOnOnlyTheNodesThatAreOff() {
        assertThat(run("""
                        const { planFacts } = await import('/assets/runs/plan.js');
                        const nodes = [{ name: 'm1', presence: 'DOWN' }, { name: 'b1', presence: 'UP' }];
                        const said = (state, plan) => planFacts({ findings: [], steps: [] }, { run: { state }, plan, nodes })[0].textContent;
                        return [said('running', { powersOn: ['b1', 'm1'] }), said('planned', { powersOff: ['b1'], powersOn: ['b1'] })];
                        """)).isEqualTo(List.of("Powers on m1.", "Would power off b1. Would power on b1."));
    }

    @Test
    void aNodeThatIsOnAgainDropsWhatACheckSaidWhileItWasOff() {
        assertThat(run("""
                        const { nodeCells } = await import('/assets/runs/nodes.js');
                        const state = { nodes: { m1: [{ status: 'WARNING', text: 'off' }, { status: 'WARNING', text: 'osd.0 down' }] } };
                        return ['UP', 'DOWN'].map(presence =>
                          nodeCells([{ name: 'm1', presence, at: '2026-12-19T02:00:00Z' }], state).querySelector('.q-beside').textContent);
                        """)).isEqualTo(List.of("", "osd.0 down"));
    }

    /** A run of two processes, the second of which a step of the first has called. */
    private static final String RUN = """
            const at = '2026-12-19T02:00:00Z';
            const live = {
              run: { id: 'root', ended: at }, tasks: [], decisions: [], drain: null, results: [], leftOut: [], answer: { tone: 'remarks' },
              instances: [
                { id: 'root', parent: null, runbook: { id: 'down', name: 'Shut down' }, ended: at,
                  active: [], finished: ['Call_Flush', 'End_Off'], cancelled: [], flows: [], incidents: [], nodes: [] },
                { id: 'flush', parent: 'root', calledFrom: 'Call_Flush', runbook: { id: 'flush', name: 'Flush' }, ended: at,
                  active: [], finished: ['Task_Force', 'End_Flushed'], cancelled: [], flows: [], incidents: [], nodes: [] },
              ],
              spans: [{ instance: 'root', activity: 'Call_Flush', name: 'Flush volumes', kind: 'phase', started: at, ended: at, times: 1, millis: 1 }],
            };
            const diagram = (...steps) => `<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC"><bpmn:process id="p">
              ${steps.map(([type, id, name]) => `<bpmn:${type} id="${id}" name="${name}"/>`).join('')}</bpmn:process>
              <bpmndi:BPMNDiagram><bpmndi:BPMNPlane id="plane" bpmnElement="p">${steps.map(([, id], place) => `<bpmndi:BPMNShape id="${id}_di"
              bpmnElement="${id}"><dc:Bounds x="${100 + 150 * place}" y="100" width="100" height="80"/></bpmndi:BPMNShape>`).join('')}
              </bpmndi:BPMNPlane></bpmndi:BPMNDiagram></bpmn:definitions>`;
            const source = { now: () => Date.parse(at), diagram: async id => (id === 'down'
              ? diagram(['callActivity', 'Call_Flush', 'Flush volumes'], ['endEvent', 'End_Off', 'Off'])
              : diagram(['userTask', 'Task_Force', 'Confirm force'], ['endEvent', 'End_Flushed', 'Flushed'])) };
            const until = async found => { while (!found()) { await new Promise(later => setTimeout(later, 50)); } return found(); };
            """;

    @Test
    void aStepThatLeftSomethingOutIsNotTickedOff() {
        assertThat(run(RUN + """
                        live.leftOut = [{ instance: 'flush', activity: 'Task_Force', way: 'leftOut', what: '3 volumes', person: 'alan' }];
                        const { Steps } = await import('/assets/runs/steps.js');
                        const { RunDiagram } = await import('/assets/runs/diagram.js');
                        await new Steps(document.body, source).update(live);
                        const step = document.querySelector('.q-steps li');
                        new RunDiagram(document.body, source).update(live);
                        const badge = await until(() => document.querySelector('.q-badge'));
                        const marked = () => [...document.querySelectorAll('.q-canvas .q-remarks')].map(each => each.dataset.elementId);
                        const ofRoot = marked();
                        document.querySelectorAll('[role=tab]')[1].click();
                        await until(() => marked().includes('End_Flushed'));
                        return [step.className, step.querySelector('.q-beside').textContent, badge.textContent, ofRoot, marked()];
                        """))
                .isEqualTo(List.of(
                        "q-step-remarks",
                        "3 volumes left out",
                        "3 volumes left out",
                        List.of("Call_Flush", "End_Off"),
                        List.of("Task_Force", "End_Flushed")));
    }

    @Test
    void saysInPlainWordsWhatIsStuck() {
        assertThat(run(RUN + """
                        live.instances = live.instances.slice(0, 1);
                        live.instances[0].incidents = [{ activity: 'Call_Flush', kind: 'failedJob', text: '' }];
                        const { RunDiagram } = await import('/assets/runs/diagram.js');
                        new RunDiagram(document.body, source).update(live);
                        await until(() => document.querySelector('.q-badge'));
                        return document.body.innerText;
                        """))
                .asString()
                .contains("Flush volumes is stuck: the reason is not known.")
                .doesNotContainIgnoringCase("incident")
                .doesNotContain("failedJob", "Call_Flush");
    }

    @Test
    void namesTheTabsOfARepeatedPhaseByNodeOrByNumber() {
        assertThat(run(RUN + """
                        const flush = live.instances[1];
                        const nodes = [['m3'], ['m2'], [], ['e1', 'e2'], ['e1', 'e2'], ['m1', 'm2', 'm3']];
                        live.instances = [live.instances[0], ...nodes.map((each, place) => ({ ...flush, id: `f${place}`, nodes: each }))];
                        const { RunDiagram } = await import('/assets/runs/diagram.js');
                        new RunDiagram(document.body, source).update(live);
                        return [...document.querySelectorAll('[role=tab]')].map(tab => tab.textContent);
                        """))
                .isEqualTo(List.of(
                        "Shut down",
                        "Flush volumes: m3",
                        "Flush volumes: m2",
                        "Flush volumes (round 3)",
                        "Flush volumes (round 4)",
                        "Flush volumes (round 5)",
                        "Flush volumes (round 6)"));
    }

    /** Defines {@code ask}, which shows one open question. */
    private static final String ASK = """
            const { Questions } = await import('/assets/runs/questions.js');
            const questions = new Questions(document.body.appendChild(document.createElement('section')));
            questions.stop();
            const ask = question => questions.update([{
              run: 'r', task: 't', since: new Date().toISOString(), groups: [], mayAnswer: true, title: 'Plan', help: '/manual/questions', parts: [], fields: [], choices: [], ...question,
            }]);
            """;

    @Test
    void saysWhyAnAnswerIsNotOffered() {
        String script = """
                ask({ choices: [
                  { value: 'approve', label: 'Approve', cost: 'Now.', whyNot: 'A pre-flight check blocks this plan.' },
                  { value: 'reject', label: 'Reject', cost: 'Touch nothing.', whyNot: '' },
                ] });
                return [...document.querySelectorAll('.ask-choice')].flatMap(each =>
                  [each.querySelector('button')?.className ?? 'no button', each.lastElementChild.textContent]);
                """;

        assertThat(run(ASK + script))
                .isEqualTo(List.of("no button", "A pre-flight check blocks this plan.", "ask-other", "Touch nothing."));
    }

    /** Defines {@code askAbout}, which shows the approval of a plan with these checks. */
    private static final String PLAN = ASK + """
            const at = new Date().toISOString();
            const remedy = { label: 'Start n1', action: '/runs/remedy?node=n1' };
            const check = (name, subject, status, severity) =>
              ({ name, subject, status, severity, sentence: `<b>${name}</b>`, objects: [], command: 'check', output: '' });
            questions.live = { run: { cluster: 'c', started: at }, nodes: [], cluster: {}, plan: {
              headline: 'Stop n2', madeAt: at, remedies: [{ check: 'Quorum', subject: 'c', blocks: true, button: remedy }] } };
            const askAbout = (checks, findings = []) => ask({
              mayStart: true, choices: [{ value: 'approve', label: 'Approve' }, { value: 'reject', label: 'Reject' }],
              plan: { starts: 'now', whole: '/plan', view: { hash: 'h', title: 'Stop', steps: [], checks, findings: [...findings,
                ...checks.filter(each => each.severity).map(each => ({ ...each, code: 'check.result', text: each.sentence }))] } },
            });
            const texts = selector => [...document.querySelectorAll(selector)].map(each => each.textContent);
            """;

    @Test
    void listsChecksAndFindingsWorstFirstAndPassedChecksOnOneLine() {
        String script = """
                askAbout([check('Clock', 'n1', 'warning', 'needs consent'), check('Clock', 'n2', 'warning', 'needs consent'),
                  check('Flags', 'c', 'ok'), check('Disks', 'n1', 'ok'), check('Disks', 'n2', 'ok')],
                  [{ severity: 'informs', subject: 'n1', text: 'Is up.' }, { severity: 'blocks', subject: 'n3', text: 'Is silent.' }]);
                return [texts('.plan-findings .plan-label'), texts('.plan-findings :is(.plan-wide, .plan-both)')];
                """;

        assertThat(run(PLAN + script))
                .isEqualTo(List.of(
                        List.of("Critical", "Warning", "OK", "Note"),
                        List.of("Is silent.", "n1, n2: <b>Clock</b>", "Flags, Disks", "Is up.")));
    }

    @Test
    void whatWasNotCheckedComesFirstAndThePlanGivesNoAllClear() {
        String script = """
                askAbout([], [{ severity: 'informs', subject: 'n1', text: 'Is up.' },
                  { severity: 'informs', notChecked: true, subject: 'pool', text: '<b>Clients</b> are unknown.' }]);
                return texts('.ask-what h2, .plan-not-checked > *, .plan-findings :is(.plan-wide, .plan-both)');
                """;

        assertThat(run(PLAN + script))
                .isEqualTo(List.of(
                        "Stop n2 now?",
                        "Not checked",
                        "pool: <b>Clients</b> are unknown.",
                        "The other checks passed.",
                        "Is up."));
    }

    @Test
    void aFailureAndABlockedPlanOfferTheSupportBundleOfTheRunThatAsks() {
        String script = """
                const links = () => [...document.querySelectorAll('a[download]')].map(link => link.pathname);
                // as in Tasklist, which has no Export menu
                questions.only = 't';
                askAbout([check('Quorum', 'c', 'critical', 'blocks')]);
                const ofPlan = links();
                ask({ task: 'f', run: 'child', question: 'Task_ResolveFailure' });
                return [...ofPlan, ...links()];
                """;

        assertThat(run(PLAN + script))
                .isEqualTo(List.of("/runs/r/support-bundle.json", "/runs/child/support-bundle.json"));
    }

    @Test
    void aFailureShowsWhatIsStillInEffectAndThatItsSkipDecidesOnTheSeries() {
        String script = """
                const parts = [{ kind: 'situation', label: 'Still in effect: 1 change', lines: ['osd.3 is stopped.'], rows: [] }];
                const choices = [{ value: 'skip', label: 'Skip', cost: 'It is not rebooted.', whyNot: '' }];
                const shown = () => [document.querySelector('.ask-parts details').open, document.querySelector('.ask-choice').lastElementChild.textContent];
                ask({ task: 'w', question: 'Task_DecideOnLongWait', parts, choices });
                const ofWait = shown();
                ask({ task: 'f', question: 'Task_ResolveFailure', parts, choices, skipField: { key: 'series' } });
                return [...ofWait, ...shown()];
                """;

        assertThat(run(ASK + script))
                .isEqualTo(List.of(
                        false,
                        "It is not rebooted.",
                        true,
                        "It is not rebooted. You also choose whether the series goes on."));
    }

    @Test
    void keepsApproveDisabledUntilEachWarningIsTicked() {
        String script = """
                askAbout([check('Clock', 'c', 'warning', 'needs consent')], [{ severity: 'needs consent', subject: 'n1', text: 'Risk.' }]);
                const disabled = () => document.querySelector('[data-choice=approve] button').disabled;
                return [disabled(), ...[...document.querySelectorAll('.plan-findings li .plan-tick input')].map(box => { box.click(); return disabled(); })];
                """;

        assertThat(run(PLAN + script)).isEqualTo(List.of(true, true, false));
    }

    @Test
    void theRemedyOfABlockedPlanRejectsItAndStartsOnceTheClusterIsFree() {
        String script = """
                const events = [];
                const states = [{ run: {} }, { run: { ended: at }, kept: 'cleaning' }, { run: { ended: at }, kept: null }];
                questions.source = {
                  post: async (path, { decision }) => events.push(decision),
                  live: async () => { events.push('poll'); return states.shift(); },
                };
                const started = new Promise(resolve => { navigation.onnavigate = event => { event.preventDefault(); resolve(event.destination.url); }; });
                askAbout([check('Quorum', 'c', 'critical', 'blocks')]);
                const shown = [...texts('.ask-blocked .ask-choice strong'), ...texts('.ask-one button')];
                document.querySelector('.ask-remedy').click();
                return [shown, new URL(await started).search, events];
                """;

        assertThat(run(PLAN + script))
                .isEqualTo(List.of(
                        List.of("A blocked plan cannot be approved.", "Start n1…", "Reject"),
                        "?node=n1",
                        List.of("reject", "poll", "poll", "poll")));
    }

    @Test
    void foldsThePollsOfAChangeButNotOneThatFailed() {
        String script = """
                const { CommandList } = await import('/assets/runs/commands.js');
                const command = (no, change, exit) =>
                  ({ no, change, exit, outcome: 'exited', line: 'flush', stepName: 'Flush', sent: '2026-12-19T02:00:00Z', millis: 1 });
                new CommandList(document.body, {}).replace([command(1, true, 1), command(2, true, 0), command(3, false, 0), command(4, true, 0)]);
                return [...document.querySelectorAll('.q-commands > details > summary')]
                  .map(row => `${row.querySelector('.q-kind').textContent}: ${row.querySelector('.q-step').textContent}`);
                """;

        assertThat(run(script)).isEqualTo(List.of("Change: Flush, ran 2 times", "Read-only: Flush", "Change: Flush"));
    }

    /** dpkg ends its lines with CRLF. In a command line, the same character changes what the shell does. */
    @Test
    void showsCrLfAsALineEndInOutputAlone() {
        String script = """
                const { CommandList } = await import('/assets/runs/commands.js');
                const out = { text: '5%\\r100%\\r\\nSetting up\\r\\n', bytes: 21 };
                new CommandList(document.body, {}).replace([{ no: 1, line: 'a\\r\\nb', out, sent: '2026-12-19T02:00:00Z', millis: 1 }]);
                return [...document.querySelectorAll('.q-command pre')].map(pre => pre.textContent);
                """;

        assertThat(run(script)).isEqualTo(List.of("a\u240d\nb", "5%\u240d100%\nSetting up\n"));
    }

    /** An editor may translate a form. */
    @Test
    void repeatsTheRisksOfAPlanWhateverTheirLabelsSay() {
        String script = """
                ask({ parts: [{ kind: 'table', label: 'Befunde', columns: ['Gewicht', 'Wo'],
                  rows: [['Hinweis', 'm1'], ['Risiko', 'm2'], ['Sperre', 'm3']], severities: ['informs', 'needs consent', 'blocks'] }] });
                return [...document.querySelectorAll('.ask-risks li')].map(risk => risk.textContent);
                """;

        assertThat(run(ASK + script)).isEqualTo(List.of("Risiko: m2", "Sperre: m3"));
    }

    @Test
    void sendsForASecondPersonWhateverTheOnlyChoiceIsCalled() {
        String script = """
                ask({ question: 'Task_ConfirmForce', choices: [{ value: 'refuse', label: 'Take back' }] });
                return document.querySelector('.ask-now strong').textContent;
                """;

        assertThat(run(ASK + script)).isEqualTo("Ask a second person to confirm.");
    }

    /** A load fails while the server restarts. */
    @Test
    void loadsALibraryAgainAfterOneLoadHasFailed() {
        String script = """
                const { loadPlotLibrary } = await import('/assets/runs/vendored.js');
                document.head.append = tag => tag.dispatchEvent(new Event('error'));
                const first = await loadPlotLibrary().catch(error => error.message);
                delete document.head.append;
                return [first, typeof await loadPlotLibrary()];
                """;

        assertThat(run(script)).isEqualTo(List.of("vendor/uplot/uPlot.iife.min.js could not be loaded", "function"));
    }

    @Test
    void showsTheDrainChosenLastThoughAnotherArrivesLater() {
        String script = """
                const { DrainView } = await import('/assets/runs/drain.js');
                const withDrain = name => ({ ...live, drains: ['leave', 'join'], drain: { name, updated: at, rows: [], samples: [] } });
                const response = Promise.withResolvers();
                const title = document.body.appendChild(document.createElement('h2'));
                await new DrainView(document.body, { live: () => response.promise }).update(withDrain('join'));
                document.querySelectorAll('.q-others button').forEach(button => button.click());
                response.resolve(withDrain('leave'));
                await new Promise(later => setTimeout(later));
                return title.textContent;
                """;

        assertThat(run(RUN + script)).isEqualTo("Waiting for the join");
    }
}
