package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.logging.Level;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriver;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.support.ui.WebDriverWait;

/** Drives Quiesce's pages in a browser. It waits and retries, because the pages redraw at any time. */
public record OurPages(RealBrowser browser) {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int SMALL = 400;
    /** The width of A4 without its margins, in the pixels of a style sheet. */
    private static final int PAPER = 702;

    public void logIn(int port, String person, String password) {
        open(port, "/login");
        see(By.id("user")).sendKeys(person);
        see(By.id("password")).sendKeys(password, Keys.ENTER);
        see(By.className("q-who"));
    }

    public void open(int port, String path) {
        browser.driver().get("http://127.0.0.1:" + port + path);
    }

    /** Opens the record of a run as somebody who has saved it, without the server. */
    public void openRecord(int port, Run run, Path folder) throws IOException {
        Path record = folder.resolve("record.html");
        Files.write(record, new Desk(port, "auditor").file("/runs/" + run.id() + "/record.html"));
        browser.driver().get(record.toUri().toString());
    }

    /** Opens a tab of a run's page. */
    public void openTab(String view) {
        see(By.cssSelector("#views [href='#view=" + view + "']")).click();
        see(By.cssSelector("#views [href='#view=" + view + "'][aria-current=true]"));
    }

    public void onASmallScreen() {
        browser.driver()
                .executeCdpCommand(
                        "Emulation.setDeviceMetricsOverride",
                        Map.of("width", SMALL, "height", 900, "deviceScaleFactor", 1, "mobile", false));
    }

    public void onALaptop() {
        browser.driver()
                .executeCdpCommand(
                        "Emulation.setDeviceMetricsOverride",
                        Map.of("width", 1366, "height", 768, "deviceScaleFactor", 1, "mobile", false));
    }

    /** Returns the text of the question's headline, advice and choices that are off the screen or covered. */
    public String questionOutOfSight() {
        waitUntil(page -> page.findElement(By.className("ask-choices"))
                .getCssValue("display")
                .equals("grid"));
        return String.valueOf(browser.driver().executeScript("""
                return [...document.querySelectorAll('.ask-what h2, .plan-irreversible, .ask-now, .ask-choice')].filter(part => {
                  const { left, width, top, bottom } = part.getBoundingClientRect();
                  return [top + 2, bottom - 2].some(y => !part.contains(document.elementFromPoint(left + width / 2, y)));
                }).map(part => part.textContent).join(' | ');
                """));
    }

    public void fitOnASmallScreen() {
        assertThat(number("return window.innerWidth")).isEqualTo(SMALL);
        assertThat(number("return document.documentElement.scrollWidth"))
                .as("how wide " + browser.driver().getCurrentUrl() + " is")
                .isLessThanOrEqualTo(SMALL);
    }

    /** Looks at a record as it is printed on A4. */
    public void printsOnPaper(long commands) {
        browser.driver().executeScript("dispatchEvent(new Event('beforeprint'))");
        browser.driver().executeCdpCommand("Emulation.setEmulatedMedia", Map.of("media", "print"));
        browser.driver()
                .executeCdpCommand(
                        "Emulation.setDeviceMetricsOverride",
                        Map.of("width", PAPER, "height", 1000, "deviceScaleFactor", 1, "mobile", false));

        reads(By.id("printed-count"), Long.toString(commands));
        assertThat(browser.driver().findElements(By.cssSelector("#printed-commands li")))
                .isNotEmpty();
        assertThat(browser.driver().findElements(By.cssSelector(".q-pieces svg")))
                .isNotEmpty();
        assertThat(number("return document.documentElement.scrollWidth"))
                .as("how wide it is")
                .isLessThanOrEqualTo(PAPER);
    }

    private long number(String script) {
        return ((Number) browser.driver().executeScript(script)).longValue();
    }

    public void seesNoError() {
        List<String> errors = browser.driver().manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue())
                .map(LogEntry::getMessage)
                .toList();
        assertThat(errors).isEmpty();
    }

    /** Presses the tab key until the element has the focus. */
    public void focus(By what) {
        WebElement wanted = see(what);
        for (int keys = 0; keys < 300 && !focused().equals(wanted); keys++) {
            press(Keys.TAB);
        }
        assertThat(focused()).as(what + " is reached by the tab key").isEqualTo(wanted);
    }

    public WebElement focused() {
        return browser.driver().switchTo().activeElement();
    }

    public void press(Keys key) {
        new Actions(browser.driver()).sendKeys(key).perform();
    }

    public WebElement see(By what) {
        return patience().until(page -> {
            WebElement element = page.findElement(what);
            return element.isDisplayed() ? element : null;
        });
    }

    public void sees(By where, String what) {
        patience()
                .withMessage(() -> "'%s' in %s, which says '%s'".formatted(what, where, text(where)))
                .until(page -> page.findElement(where).getText().contains(what));
    }

    public void reads(By where, String what) {
        patience()
                .withMessage(() -> "'%s' in %s, which says '%s'".formatted(what, where, text(where)))
                .until(page -> page.findElement(where).getText().equals(what));
    }

    public String text(By where) {
        return browser.driver().findElement(where).getText();
    }

    public void waitUntil(Predicate<WebDriver> seen) {
        patience().until(seen::test);
    }

    private WebDriverWait patience() {
        WebDriverWait wait = new WaitAcrossPages(browser.driver(), PATIENCE);
        wait.ignoreAll(List.of(NoSuchElementException.class, StaleElementReferenceException.class));
        return wait;
    }
}
