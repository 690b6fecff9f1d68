package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import java.util.List;
import org.openqa.selenium.By;
import org.openqa.selenium.ElementClickInterceptedException;
import org.openqa.selenium.ElementNotInteractableException;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.remote.RemoteWebDriver;
import org.openqa.selenium.support.ui.WebDriverWait;

/**
 * Drives Camunda Tasklist as a person does: by visible text, mouse and keys.
 *
 * <p>The page redraws at any time, and notices cover its buttons for a while. So each click or input looks its element
 * up again and retries until it works.
 */
final class Tasklist {

    /** Camunda's own elements that fail axe: unnamed icons and a pale footer. They contain nothing of ours. */
    private static final String[] OF_THE_ENGINE = {
        "[ng-click]", "[uib-dropdown-toggle]", ".main-field", ".sort-direction", ".instance-link", "footer"
    };

    private static final String SHOWN =
            "return (document.querySelector('.task-details') ?? document.body).innerText.replace(/\\s+/g, ' ')";

    private static final By UNCLAIM = By.cssSelector("button.unclaim");

    private final RemoteWebDriver driver;
    private final String url;
    private final WebDriverWait wait;

    Tasklist(RemoteWebDriver driver, int port) {
        this.driver = driver;
        this.url = "http://127.0.0.1:" + port + "/camunda/app/tasklist/";
        // one wait can span a whole run
        this.wait = new WaitAcrossPages(driver, Run.PATIENCE);
        wait.withMessage(() -> "Tasklist shows: " + driver.executeScript(SHOWN));
        wait.ignoreAll(List.of(
                NoSuchElementException.class,
                StaleElementReferenceException.class,
                ElementClickInterceptedException.class,
                ElementNotInteractableException.class));
    }

    void logIn(String person, String password) {
        driver.get(url);
        type(By.id("user"), person);
        type(By.id("password"), password);
        click(text("button", "Log in"));
        see(startProcess());
    }

    void logOut() {
        click(By.className("q-who"));
        click(text("button", "Log out"));
        see(By.id("password"));
    }

    /** Opens the start form of a runbook by a link that names the cluster. */
    void openStartForm(String runbook, String cluster) {
        openStartForm(runbook + "&cluster=" + cluster);
        see(By.xpath(fieldXpath("Cluster") + "//*[contains(@class,'fjs-select-display')][normalize-space()='" + cluster
                + "']"));
    }

    /** Opens the start form of a runbook without choosing anything in it. */
    void openStartForm(String runbook) {
        // changing only the URL fragment would not reload the page
        driver.get("about:blank");
        driver.get(url + "default/#/?processStart=" + runbook);
    }

    /** Sends the start form off, and stays in Tasklist. */
    void start() {
        WebElement start = see(text("button", "Start"));
        assertThat(driver.executeScript("return arguments[0].getBoundingClientRect().bottom <= innerHeight", start))
                .as("the button is in the window")
                .isEqualTo(true);
        click(text("button", "Start"));
        awaitFollowedRun();
    }

    private void awaitFollowedRun() {
        // an open task hides the banner
        wait.until(page -> page.findElement(By.id("followed-run")));
        assertThat(driver.getCurrentUrl()).startsWith(url);
    }

    /** Waits until the banner of the last started or answered run says this. */
    void follows(String words) {
        wait.until(page -> page.findElement(By.id("followed-run")).getText().contains(words));
    }

    /** Returns the warning that a run has left at its end. */
    String warning() {
        return see(By.cssSelector("#followed-run .q-caution")).getText();
    }

    /** Waits until a task opens by itself, and asserts that its headline and its buttons need no scrolling. */
    void opensWithAnswersInSight(String task) {
        see(By.xpath("//h2[normalize-space()='" + task + "']"));
        see(By.cssSelector(".ask-choice button"));
        assertThat(
                        driver.executeScript(
                                "return [...document.querySelectorAll('.ask-what h2, .ask-now, .ask-choice button:not(.ask-guard)')]"
                                        + ".map(one => one.getBoundingClientRect()).every(box => box.top > 0 && box.bottom < innerHeight - 25)"))
                .isEqualTo(true);
    }

    /** Waits until the first such element is in the window from top to bottom, with nothing over it. */
    void showsWithoutScrolling(String selector) {
        wait.until(page -> driver.executeScript("""
                const { left, width, top, bottom } = arguments[0].getBoundingClientRect();
                return [top + 2, bottom - 2].every(y => arguments[0].contains(document.elementFromPoint(left + width / 2, y)));
                """, page.findElement(By.cssSelector(selector))));
    }

    /** Opens the list of runbooks, types without a further click, and chooses one. */
    void searchRunbook(String typed, String runbook) {
        click(startProcess());
        see(By.cssSelector(".processes a:focus"));
        new Actions(driver).sendKeys(typed).perform();
        wait.until(page -> page.findElements(By.cssSelector(".processes a")).stream()
                .allMatch(link -> link.getText().contains(typed)));
        click(text("a", runbook));
    }

    void press(String button) {
        click(text("button", button));
    }

    /** Accepts each warning of the open plan. */
    void tickWarnings() {
        By unchecked = By.cssSelector(".plan-tick input:not(:checked)");
        driver.findElements(unchecked).forEach(any -> click(unchecked));
    }

    /** Gives the reason that an answer asks for, and sends it. */
    void giveReason(String reason) {
        type(By.cssSelector(".ask-asked textarea"), reason);
        click(By.cssSelector(".ask-asked [type=submit]"));
    }

    private void comeBack() {
        if (!driver.getCurrentUrl().startsWith(url)) {
            driver.get(url);
        }
    }

    /** Chooses from a list of the open form. */
    void select(String label, String option) {
        click(By.xpath(fieldXpath(label) + "//*[contains(@class,'fjs-select-display')]"));
        click(By.xpath("//*[contains(@class,'fjs-dropdownlist-item')][normalize-space()='" + option + "']"));
        see(By.xpath(
                fieldXpath(label) + "//*[contains(@class,'fjs-select-display')][normalize-space()='" + option + "']"));
    }

    /** Fills a text field of the open form. */
    void fill(String label, String text) {
        type(By.xpath(fieldXpath(label) + "//*[self::textarea or self::input]"), text);
    }

    void unfoldOptions() {
        click(By.cssSelector(".more-options:not([open]) summary"));
    }

    /** Waits for a task in the list, and answers it with the button whose name starts with this text. */
    void answer(String task, String choice) {
        comeBack();
        click(card(task));
        see(By.xpath("//h2[normalize-space()='" + task + "']"));
        click(text("a", "Answer"));
        click(By.xpath("//*[contains(@class,'ask-all')]//button[starts-with(normalize-space(),'" + choice + "')]"));
    }

    /** Clicks the task in the list that names this cluster. */
    void openTaskOf(String cluster) {
        click(By.xpath("//ol[contains(@class,'tasks-list')]/li[contains(.,'" + cluster + "')]//h4/a"));
    }

    /** Waits until Tasklist has read the state of the followed run, and has had the time to act on it. */
    void awaitPollsOfFollowedRun() {
        driver.executeScript("performance.clearResourceTimings()");
        wait.until(page -> driver.executeScript("return performance.getEntriesByType('resource')"
                + ".filter(one => one.name.endsWith('/live?commands=3')).length > 1"));
    }

    /** Waits for a task in the list, opens its form and claims it. */
    void open(String task) {
        comeBack();
        click(card(task));
        see(By.xpath("//h2[normalize-space()='" + task + "']"));
        click(text("a", "Answer"));
        see(By.className("ask-one"));
        click(text("button", "Open as a Camunda form"));
        see(By.cssSelector(".task-details .fjs-form, [cam-tasklist-task] .fjs-form"));
        click(text("button", "Claim"));
        // the choices are disabled until the claim has succeeded
        wait.until(page -> page.findElement(By.cssSelector(".fjs-form input[type='radio']"))
                .isEnabled());
    }

    /** Opens one of our tabs of a task and checks it with axe, except for Camunda's own elements. */
    void isForEverybody(String task, String tab) {
        click(card(task));
        click(text("a", tab));
        see(By.cssSelector(".q-run section"));
        Axe.findsNothingSerious(driver, OF_THE_ENGINE);
    }

    /** Opens a task that another person has claimed, and claims it instead. */
    void takeOver(String task, String holder) {
        click(card(task));
        see(By.xpath("//*[contains(@class,'assignee')]//*[normalize-space()='" + holder + "']"));
        click(By.className("reset-assignee"));
        click(text("button", "Claim"));
        see(UNCLAIM);
    }

    /** Unclaims the open task. */
    void giveBack() {
        click(UNCLAIM);
        see(text("button", "Claim"));
    }

    /** Asserts that Camunda's banner is present but hidden. A new version may change its class name or text. */
    void showsNoAdvertisement() {
        WebElement hidden = wait.until(page -> page.findElement(By.className("ce-eol-banner")));
        assertThat(hidden.getDomProperty("textContent")).contains("Camunda 8");
        assertThat(hidden.isDisplayed()).isFalse();
        assertThat(driver.findElement(By.tagName("body")).getText()).doesNotContain("Camunda 8");
    }

    void toRuns() {
        comeBack();
        click(text("a", "Runs"));
    }

    /** Chooses the answer whose label starts with this text. */
    void choose(String beginning) {
        By choice = By.xpath("//label[starts-with(normalize-space(),'" + beginning + "')]/input[@type='radio']");
        click(choice);
        wait.until(page -> page.findElement(choice).isSelected());
    }

    /** Waits until Tasklist has polled the open task, which it does every ten seconds. */
    void awaitLook() {
        driver.executeScript("performance.clearResourceTimings()");
        wait.until(page -> driver.executeScript("return performance.getEntriesByType('resource')"
                + ".some(one => /\\/task\\/(?!count)[^/?]+(\\?|$)/.test(one.name))"));
    }

    /** Answers the open task, and stays in Tasklist. */
    void complete() {
        send();
        awaitFollowedRun();
    }

    /** Submits the open task without checking the result. */
    void send() {
        click(text("button", "Complete"));
    }

    /** Returns the page's error message. */
    String notice() {
        return see(By.cssSelector(".alert-danger:not(.ng-hide)")).getText();
    }

    void waitUntilGone(String task) {
        awaitGone(card(task));
    }

    /** Returns the text of the open task's form. */
    String shown() {
        return see(By.cssSelector(".fjs-form")).getText();
    }

    private static By startProcess() {
        return By.cssSelector(".start-process-action a");
    }

    private static By card(String task) {
        return By.xpath("//ol[contains(@class,'tasks-list')]//h4/a[normalize-space()='" + task + "']");
    }

    private static By text(String element, String text) {
        return By.xpath("//" + element + "[normalize-space()='" + text + "']");
    }

    private static String fieldXpath(String label) {
        return "//div[contains(@class,'fjs-form-field')][label[starts-with(normalize-space(),'" + label + "')]]";
    }

    private WebElement see(By what) {
        return wait.until(page -> {
            WebElement element = page.findElement(what);
            return element.isDisplayed() ? element : null;
        });
    }

    private void awaitGone(By what) {
        wait.until(page -> page.findElements(what).isEmpty());
    }

    private void click(By what) {
        wait.until(page -> {
            WebElement element = page.findElement(what);
            if (!element.isEnabled()) {
                return false;
            }
            // scrolls the element into view, clear of the bars at the top and the bottom
            driver.executeScript("arguments[0].scrollIntoView({block: 'center'})", element);
            element.click();
            return true;
        });
    }

    private void type(By field, String text) {
        wait.until(page -> {
            WebElement element = page.findElement(field);
            element.clear();
            element.sendKeys(text);
            return text.equals(element.getDomProperty("value"));
        });
    }
}
