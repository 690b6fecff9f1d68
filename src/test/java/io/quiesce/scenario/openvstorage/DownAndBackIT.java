package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.LabHosts.Effect;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.browser.Axe;
import io.quiesce.scenario.browser.OurPages;
import io.quiesce.scenario.browser.RealBrowser;
import io.quiesce.scenario.browser.SharedRunIT;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Shuts an environment down and restarts it, then checks the effects on the hosts and the run pages. */
@Tag(Part.BROWSER)
class DownAndBackIT extends SharedRunIT {

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    private final OurPages pages = new OurPages(browser);

    @TempDir
    Path directory;

    private Run shutdown;
    private Run restart;
    private List<String> offAfterTheShutdown;

    @Override
    public String cluster() {
        return "ovs-lab-systemd";
    }

    @Override
    public void happens() {
        jdbc.sql("delete from memo where name = 'shutdown'").update();
        // This is eight real seconds. From five on, the last wait of the record is that for the node, not the flush.
        hosts.fault("os-e1", "slow-shutdown", Map.of("seconds", 160));
        hosts.fault("os-e1", "frozen-flush", Map.of());
        shutdown = start(
                "open-vstorage-shutdown", Map.of("cluster", cluster(), "reason", "power work in the server room"));
        shutdown.approve();
        // the page folds repeated polls, and a quick flush would need only one
        await().atMost(Run.PATIENCE).until(() -> pollsOfTheFlush() > 1);
        hosts.fix("os-e1", "frozen-flush");
        assertThat(shutdown.end()).isEqualTo("End_EnvironmentIsOff");
        offAfterTheShutdown = hosts.off();
        restart = shutdown.next("open-vstorage-restart");
        restart.approve();
        assertThat(restart.end()).isEqualTo("End_EnvironmentIsBack");
    }

    private long pollsOfTheFlush() {
        return jdbc.sql("select count(*) from command where root_id = ? and node = 'os-e1' and line like '% - poll %'")
                .param(shutdown.id())
                .query(Long.class)
                .single();
    }

    private List<String> objects(String effect) {
        return hosts.sortedNodesAndObjectsOf(effect);
    }

    @Test
    void theMastersGoOffAfterTheExtraAndTheBackendStaysOn() {
        List<String> off = hosts.effects("node off").stream().map(Effect::node).toList();

        assertThat(off).hasSize(4).startsWith("os-e1").contains("os-m1", "os-m2", "os-m3");
        assertThat(offAfterTheShutdown).containsExactly("os-e1", "os-m1", "os-m2", "os-m3");
    }

    @Test
    void theOrderIsMachinesThenFlushThenPower() {
        Effect lastStop = last("vm stopped");
        Effect lastDeletion = last("snapshot deleted");

        assertThat(lastStop.time())
                .isBefore(hosts.effects("snapshot made").get(0).time());
        assertThat(lastDeletion.time())
                .isBefore(hosts.effects("shutdown requested").get(0).time());
        assertThat(hosts.effects("snapshot made")).as("one of each volume").hasSize(5);
        assertThat(hosts.snapshotsLeft()).isEmpty();
    }

    private Effect last(String effect) {
        List<Effect> all = hosts.effects(effect);
        return all.get(all.size() - 1);
    }

    @Test
    void eachActIsDoneOnce() {
        Map<String, Long> counts = hosts.effects().stream()
                .filter(effect -> !effect.effect().startsWith("service"))
                .collect(Collectors.groupingBy(
                        effect -> effect.node() + " " + effect.effect() + " " + effect.object(),
                        Collectors.counting()));

        // a node with a guest tests its vPool in the health check, and again just before the guest starts
        String testWrite = "os-(e1|m2) (file|volume) (made|removed) vpool1/quiesce-.*";
        assertThat(counts)
                .isNotEmpty()
                .allSatisfy(
                        (effect, count) -> assertThat(count).as(effect).isEqualTo(effect.matches(testWrite) ? 2 : 1));
        assertThat(hosts.effects("vm destroyed")).isEmpty();
    }

    @Test
    void allIsAsItWasBefore() {
        assertThat(restart.variable("comparison")).startsWith("No differences");
        assertThat(hosts.off()).isEmpty();
        assertThat(objects("vm started"))
                .containsExactly("os-e1 wiki01", "os-m2 ldap01")
                .isEqualTo(objects("vm stopped"));
        assertThat(hosts.effects("broker gave up")).isEmpty();
        assertThat(leases()).isZero();
    }

    @Test
    void anAuditorFindsTheRunAndTheCommandAndFilesTheRecord() throws IOException {
        pages.logIn(port, "auditor", "lab");

        pages.open(port, "/runs?cluster=ovs-lab-systemd&text=power%20server%20room");
        browser.driver()
                .findElement(By.cssSelector("a[href$='/runs/" + shutdown.id() + "']"))
                .click();
        pages.sees(By.id("state"), "Environment is off");
        pages.open(port, "/runs/" + shutdown.id() + "#changes");
        pages.sees(By.id("commands"), "Shut down the host");
        pages.waitUntil(
                page -> page.findElements(By.cssSelector("#commands .q-read")).isEmpty());
        pages.see(By.cssSelector("#command-search [name=text]")).sendKeys("shutdown -h");
        pages.reads(By.id("command-count"), "4");
        List<String> nodes = browser.driver().findElements(By.cssSelector("#commands .q-node")).stream()
                .map(WebElement::getText)
                .toList();
        assertThat(nodes).containsExactlyInAnyOrder("os-e1", "os-m1", "os-m2", "os-m3");
        pages.openTab("decisions");
        pages.sees(By.id("decisions"), "chose Approve");
        // the details are filled before they are unfolded, so that they get printed
        pages.waitUntil(page -> !page.findElements(By.cssSelector("#decisions .q-more[data-filled]"))
                .isEmpty());
        pages.see(By.cssSelector("#decisions .q-more > summary")).click();
        pages.sees(By.cssSelector("#decisions .q-shown"), "power work in the server room");
        pages.openTab("commands");
        seesTheInputOfALookAtTheFlush(pages.see(By.id("command-search")));
        pages.seesNoError();
        Axe.findsNothingSerious(browser.driver());

        pages.openRecord(port, shutdown, directory);
        pages.sees(By.id("state"), "Environment is off");
        pages.openTab("commands");
        pages.waitUntil(page -> pages.text(By.id("command-count")).endsWith(Long.toString(commands(shutdown))));
        pages.openTab("diagram");
        pages.waitUntil(page -> page.findElements(By.cssSelector(".q-canvas .djs-connection.q-taken"))
                        .size()
                > 5);
        pages.see(By.cssSelector(".q-zoom button[aria-label='Show the whole diagram']"))
                .click();
        pages.see(By.cssSelector("[data-element-id=Call_StopVirtualMachines]")).click();
        pages.sees(By.id("step"), "Wait history");
        pages.see(By.partialLinkText("Flush volumes")).click();
        pages.sees(By.id("step"), "5 of 5 volumes flushed");
        pages.sees(By.id("step"), "python2.7 - poll");
        pages.openTab("commands");
        pages.see(By.cssSelector("#command-search [name=text]")).sendKeys("shutdown -h");
        pages.reads(By.id("command-count"), "4");
        seesTheInputOfALookAtTheFlush(pages.see(By.id("command-search")));
        pages.seesNoError();
        Axe.findsNothingSerious(browser.driver());
        pages.printsOnPaper(commands(shutdown));
        pages.seesNoError();
    }

    @Test
    void anAuditorReachesTheFlushOfAVolumeInThreeClicks() {
        pages.logIn(port, "auditor", "lab");

        pages.see(By.cssSelector("#cluster-ovs-lab-systemd .q-name a")).click();
        pages.see(By.cssSelector(".q-cluster a[href$='/runs/" + shutdown.id() + "']"))
                .click();
        pages.see(By.partialLinkText("Flush volumes")).click();

        assertThat(pages.see(By.xpath("//*[@id='step']//tr[td='wiki01']")).getText())
                .containsPattern("wiki01.*\\.raw wiki01 os-e1 quiesce-\\S+ [-\\d]+ [:\\d]+");
        pages.sees(By.id("state"), "5 of 5 volumes flushed");
        pages.seesNoError();
    }

    /** The server folds repeated commands in SQL, and a saved record does so in JavaScript. */
    @Test
    void aSavedRecordListsTheCommandsOfAStepLikeTheServer(@TempDir Path folder) throws IOException {
        pages.logIn(port, "auditor", "lab");
        pages.open(port, "/runs/" + shutdown.id());
        String served = commandsOfTheFlush();

        pages.openRecord(port, shutdown, folder);

        assertThat(commandsOfTheFlush()).isEqualTo(served);
    }

    private String commandsOfTheFlush() {
        pages.see(By.partialLinkText("Flush volumes")).click();
        pages.sees(By.cssSelector("#step h2"), "Flush volumes");
        pages.sees(By.cssSelector("#step .q-commands"), " times");
        return pages.see(By.cssSelector("#step .q-commands")).getText();
    }

    @Test
    void aSharedLinkOpensItsStepAfterTheLogin() {
        pages.open(port, "/runs/" + shutdown.id() + "#step=Call_StopVirtualMachines");
        pages.see(By.id("user")).sendKeys("auditor", Keys.TAB, "lab", Keys.ENTER);

        pages.sees(By.cssSelector("#step h2"), "Stop virtual machines");
    }

    /** The page keeps its rows when it repeats a search, but only if it holds more than 100. */
    @Test
    void aSearchThatIsTypedAgainShowsOnlyItsMatches() {
        assertThat(commands(restart)).isGreaterThan(100);
        pages.logIn(port, "auditor", "lab");
        pages.open(port, "/runs/" + restart.id());
        pages.openTab("commands");
        WebElement text = pages.see(By.cssSelector("#command-search [name=text]"));
        text.sendKeys("no such command");
        pages.reads(By.id("command-count"), "0");
        text.sendKeys(Keys.BACK_SPACE.toString().repeat("no such command".length()));
        while (!pages.text(By.id("command-count")).equals(Long.toString(commands(restart)))) {
            loadOlderCommands();
        }

        text.sendKeys("no such command");

        pages.reads(By.id("command-count"), "0");
    }

    private void loadOlderCommands() {
        WebElement older = pages.see(By.id("older"));
        String before = pages.text(By.id("command-count"));
        older.click();
        pages.waitUntil(page -> !pages.text(By.id("command-count")).equals(before));
    }

    private void seesTheInputOfALookAtTheFlush(WebElement search) {
        browser.driver().executeScript("arguments[0].reset()", search);
        pages.see(By.cssSelector("#command-search [name=text]")).sendKeys("python2.7 - poll");
        pages.sees(By.cssSelector("#commands .q-line"), "python2.7 - poll");
        pages.see(By.cssSelector("#commands summary")).click();
        pages.sees(By.cssSelector("#commands .q-more summary"), "Input, ");
        pages.see(By.cssSelector("#commands .q-more summary")).click();
        pages.sees(By.cssSelector("#commands .q-in"), "# What Quiesce asks of the volumedrivers of one node.");
    }

    @Test
    void everythingCanBeDoneByKeysAndOnASmallScreen() {
        pages.logIn(port, "auditor", "lab");
        pages.onASmallScreen();

        for (String page : List.of("/", "/runs", "/clusters/" + cluster(), "/runs/" + shutdown.id())) {
            pages.open(port, page);
            pages.sees(By.tagName("main"), cluster());
            pages.fitOnASmallScreen();
            Axe.findsNothingSerious(browser.driver());
        }
        pages.focus(By.linkText("Diagram"));
        pages.press(Keys.ENTER);
        pages.waitUntil(page ->
                page.findElements(By.cssSelector(".q-canvas .djs-shape")).size() > 5);
        pages.focus(By.cssSelector(".q-tabs [aria-selected=true]"));
        pages.press(Keys.ARROW_RIGHT);
        assertThat(pages.focused().getDomAttribute("aria-selected")).isEqualTo("true");
        assertThat(pages.focused().getText()).isEqualTo("Stop virtual machines");
        pages.focus(By.partialLinkText("All commands"));
        pages.press(Keys.ENTER);
        pages.focus(By.cssSelector("#commands summary"));
        pages.press(Keys.ENTER);
        assertThat(browser.driver()
                        .findElement(By.cssSelector("#commands details"))
                        .getDomAttribute("open"))
                .isNotNull();
        pages.focus(By.cssSelector("#command-search [name=how]"));
        pages.press(Keys.TAB);
        assertThat(pages.focused().getTagName()).isEqualTo("summary");
        pages.seesNoError();
    }
}
