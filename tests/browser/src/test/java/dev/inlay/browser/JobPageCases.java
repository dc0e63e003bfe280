package dev.inlay.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.awt.Rectangle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/** The pages for jobs and queues, with the work of {@code Letters.java}. The application serves them itself. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
abstract class JobPageCases {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Browser browser;
    private final int applicationPort;
    private String address;

    JobPageCases(Browser browser, int applicationPort) {
        this.browser = browser;
        this.applicationPort = applicationPort;
    }

    @BeforeAll
    void signIn() {
        address = "http://localhost:" + applicationPort + "/inlay";
        browser.driver().get(address + "/login?t=" + RefundService.TOKEN);
    }

    /** Loads a page until the elements have the texts. */
    private void open(String path, String selector, String... texts) {
        await().atMost(LIMIT).untilAsserted(() -> {
            // Drops the errors of earlier tries.
            List<String> unused = browser.problems();
            browser.driver().get(address + path);
            assertThat(String.join("|", browser.texts(selector)))
                    .as("%s", browser.texts("main"))
                    .contains(texts);
        });
    }

    private void awaitText(String selector, String... texts) {
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> assertThat(
                        String.join("|", browser.texts(selector)))
                .contains(texts));
    }

    private WebElement find(String selector) {
        return browser.driver().findElement(By.cssSelector(selector));
    }

    /** Returns when the next page has replaced the form. */
    private void submit(String action) {
        WebElement button = find("button[value=" + action + "]");
        boolean asks = button.getDomAttribute("data-confirm") != null;
        button.click();
        if (asks) {
            browser.driver().switchTo().alert().accept();
        }
        await().atMost(LIMIT).untilAsserted(() -> assertThatThrownBy(button::isEnabled)
                .isInstanceOf(StaleElementReferenceException.class));
        assertThat(browser.texts("h1")).noneMatch(title -> title.endsWith("changed"));
    }

    @Order(1)
    @ParameterizedTest
    @CsvSource({
        "attention, /overview, 4 failed jobs, 1440, light",
        "jobs, /jobs, succeeded, 1440, light",
        "jobs, /jobs, succeeded, 390, dark",
        "jobs-recurring, /jobs?view=recurring, nightly, 1440, dark",
        "jobs-waiting, /jobs?view=waiting, Letters.send:, 1440, light",
        "jobs-all, /jobs?view=all, Mail for order 4711, 1440, light",
        "jobs-all, /jobs?view=all&text=order, Mail for order 4712, 390, dark",
        "jobs-all-empty, /jobs?view=all&text=none, No job or task, 1440, light",
        "jobs-scheduled, /jobs?view=scheduled, <b>later</b>, 1440, light",
        "jobs-due-empty, /jobs?view=due&text=none, No due job, 1440, light",
        "jobs-retrying, /jobs?view=retrying, payout-17, 1440, dark",
        "jobs-succeeded, /jobs?view=succeeded&text=Letters.confirm, Mail for order 4710, 1440, light",
        "jobs-running, /jobs?view=running, 3 of 10, 1440, light",
        "jobs-failed, /jobs?view=failed, the mailbox is full, 1440, light",
        "jobs-failed, /jobs?view=failed, the mailbox is full, 1280, light",
        "embedded-state, /state, A list reads the keys, 1440, light",
        "embedded-actors, /actors, List actors and state, 1440, light",
        "jobs-empty, /jobs?view=failed&text=none, No failed job, 390, light",
        "job, /job?name=Letters.collect, Throughput, 1440, light",
        "job-keys, /job?name=Letters.export, Backlog by concurrency key, 1440, light",
        "task, /job?name=inlay.task:Letters.pay:key.payout-17, DE02 1203, 1440, light",
        "job-empty, /job?name=remind-*, The history has none, 390, light",
        "outbox, /outbox, No event or signal was rejected, 390, light",
        "embedded-application, /applications/returns, Members, 1440, light",
        "embedded-components, /components, statestore, 1440, light",
        "embedded-topics, /topics, the parcel P-17 is unknown, 1440, light",
        "embedded-workflow, /workflow?app=returns&id=audit-1, Audit, 1440, light",
        "queues, /queues, 1 of at most 1, 1440, light"
    })
    void everyPageIsFitForEveryone(String name, String path, String text, int width, String scheme) throws IOException {
        browser.show(width, scheme);
        open(path, "main", text);
        browser.saveScreenshot(name + "-" + width + "-" + scheme);

        browser.assertFitForEveryone(width);
        assertThat(browser.texts("main").get(0)).doesNotContain("inlay.declared-jobs", "inlay.enter-queue");
        assertThat(browser.texts("nav a")).contains("Jobs", "Queues", "Actors").doesNotContain("Traces", "Logs");
    }

    /** With {@code -Dinlay.rewrite=true} it writes {@code docs/dashboard-embedded.png}. It precedes the tests that mend the failures. */
    @Order(2)
    @Test
    void thePictureOfTheReadmeShowsProblemsJobsRunsAndAWorkflow() throws IOException {
        Collage picture = new Collage(1440, 1335);

        browser.show(1440, "light");
        open("/overview", ".problem", "4 failed jobs", "failed workflow");
        picture.add(browser, "body", new Rectangle(0, 0, 1440, 317));
        browser.show(DashboardTests.NAVIGATION_WIDTH + 1440, "light");
        open("/jobs", "main", "Letters.collect", "succeeded");
        picture.add(browser, "main", new Rectangle(0, 317, 1440, 478));
        browser.show(DashboardTests.NAVIGATION_WIDTH + 720, "light");
        open("/job?name=Letters.collect", "main", "Throughput");
        picture.add(browser, "main", new Rectangle(0, 795, 720, 540));
        open("/workflows?status=FAILED", "tbody", "failed");
        find("tbody a").click();
        awaitText(".title .badge", "failed");
        picture.add(browser, "main", new Rectangle(720, 795, 720, 540));

        picture.write("dashboard-embedded.png");
    }

    @Order(3)
    @Test
    void theSchedulersCommandsReachTheApplication(@TempDir Path home) throws IOException {
        assertThat(Samples.cli(home, "scheduler", "list", "--url", address).awaitSuccess())
                .contains("app/returns/nightly", "app/returns/remind-later")
                .doesNotContain("inlay.");
        assertThat(Samples.cli(home, "scheduler", "failed", "--url", address).awaitSuccess())
                .contains("the mailbox is full");
        Samples.cli(home, "scheduler", "delete", "app/returns/remind-later", "--url", address)
                .awaitSuccess();
        open("/jobs?view=waiting&text=remind-later", "#jobs", "No waiting job");
    }

    /** From the overview, as a user begins. */
    private void search(String text) {
        open("/overview", "h1", "Overview");
        find("input[type=search]").sendKeys(text, Keys.ENTER);
    }

    @Order(4)
    @Test
    void whetherAMailWentOutTakesOneSearchAndItsFailingLineOneMoreClick() throws IOException {
        browser.show(1440, "light");
        search("4710");
        awaitText("#jobs tbody tr", "Mail for order 4710", "succeeded");
        search("4711");
        awaitText("#jobs tbody tr", "Mail for order 4711", "failed", "EC1A");
        assertThat(browser.texts("#jobs tbody tr")).hasSize(1);
        browser.saveScreenshot("jobs-found");

        find("#jobs tbody a").click();

        awaitText("#failure", "at dev.inlay.samples.order.Letters.confirm(Letters.java:");
        assertThat(browser.texts("h1")).containsExactly("Mail for order 4711");
        browser.saveScreenshot("task-failed");
        browser.assertFitForEveryone(1440);
    }

    @Order(4)
    @Test
    void theOverviewLeadsToTheTasksThatKeepFailingAndToTheirFailure() throws IOException {
        open("/overview", ".problem", "Letters.pay of returns is failing");
        find(".problem[href*=retrying]").click();
        awaitText("#jobs tbody tr", "payout-17", "DE02 1203");
        find("#jobs tbody a").click();

        awaitText("main", "Next attempt", "the bank is closed", "Letters.pay(Letters.java:");
        browser.saveScreenshot("task-retrying");
    }

    @Test
    void anOpenListFollowsItsJobsExceptWhileARowIsSelected(@TempDir Path home) throws IOException {
        open("/jobs?view=retrying&text=payout-17", "#jobs .badge", "retrying");
        find("[name=item0]").click();
        Samples.cli(home, "jobs", "pause", "Letters.pay", "--url", address).awaitSuccess();

        await().atMost(LIMIT).until(() -> find("#held").isDisplayed());
        assertThat(browser.texts("#jobs .badge")).containsExactly("retrying");

        find("[name=item0]").click();
        new Actions(browser.driver()).moveToElement(find("h1")).perform();
        awaitText("#jobs .badge", "retrying|paused");
        assertThat(Samples.cli(home, "jobs", "search", "payout-17", "--url", address)
                        .awaitSuccess())
                .contains("RETRYING", "DE02 1203");
    }

    @Test
    void aPageSaysWhenItGetsNoUpdates() {
        open("/overview", "h1", "Overview");
        try {
            browser.driver().manage().deleteAllCookies();

            await().atMost(LIMIT).until(() -> find("#stale").isDisplayed());
        } finally {
            signIn();
        }
    }

    @Test
    void whetherAJobHasRunHowLongAndWhyItFailedIsTwoClicksAway() throws IOException {
        open("/job?name=nightly", ".facts", "0 0 " + RefundService.NIGHTLY_HOUR + " * * *");
        submit("run");
        open("/overview", ".problem", "no paper", "stalled workflow", "failed workflow");

        find("nav [href='./jobs']").click();
        awaitText("tr:has([title=nightly]) .last", "failed");
        find("tr:has([title=nightly]) .last").click();

        awaitText(
                "main",
                "Duration",
                "the printer has no paper",
                "at dev.inlay.samples.order.Letters.print",
                "Printing the report");
        browser.saveScreenshot("job-run");
        browser.assertFitForEveryone(1440);
    }

    @Test
    void aFailedTaskShowsItsArgumentsAndIsRetriedAloneOrWithItsCause() {
        open("/jobs?view=failed&text=mailbox", "#causes td.number", "3");
        find("#jobs td a").click();
        awaitText("pre.text", "@example.com");
        submit("retry");
        open("/jobs?view=failed&text=mailbox", "#causes td.number", "2");
        submit("retry");

        open("/job?name=Letters.send", "#runs .badge", "succeeded|succeeded|succeeded|failed");
    }

    @Test
    void aSelectionIsPausedAndDeleted() {
        open("/jobs?view=waiting&text=remind", "#jobs b", "東京 +1", "東京 +3");
        find("[name=item0]").click();
        find("[name=item2]").click();
        submit("pause");
        awaitText("#jobs .badge", "paused|scheduled|paused");
        find("[data-select-all]").click();
        submit("delete");

        awaitText("#jobs", "No waiting job");
    }

    @Test
    void aFormThatIsSubmittedAfterTheLoginHasExpiredLeadsToTheLogin() {
        open("/job?name=Letters.collect", "main", "Throughput");
        try {
            browser.driver().manage().deleteAllCookies();
            find("button[value=pause]").click();

            awaitText("h1", "Who are you?");
            assertThat(browser.driver().getCurrentUrl()).endsWith("/job?name=Letters.collect");
        } finally {
            signIn();
        }
    }

    @Test
    void aRunIsCancelled() {
        open("/jobs?view=running&text=archive", "#jobs b", "Letters.archive");
        find("[name=item0]").click();
        submit("cancel");

        open("/job?name=Letters.archive", "#runs .badge", "cancelled");
    }

    @Test
    void aCommandChangesAWorkflowThroughTheDashboardAndItsOpenPageFollows(@TempDir Path home) throws IOException {
        open("/workflow?app=returns&id=audit-1", ".title .badge", "running");

        Samples.cli(home, "workflow", "suspend", "audit-1", "--url", address).awaitSuccess();
        awaitText(".title .badge", "suspended");
        Samples.cli(home, "workflow", "resume", "audit-1", "--url", address).awaitSuccess();
        awaitText(".title .badge", "running");

        assertThat(find("#stale").isDisplayed()).isFalse();
        assertThat(Samples.cli(home, "jobs", "methods", "--url", address).awaitSuccess())
                .contains("Letters.send");
    }

    @Test
    void throughActuatorAMethodIsPausedAndResumed(@TempDir Path home) throws IOException {
        String embedded = address;
        try (Samples dashboard =
                Samples.cli(home, "dashboard", "--actuator", "http://localhost:" + applicationPort + "/actuator")) {
            String link = dashboard.awaitLink("Dashboard");
            address = link.substring(0, link.indexOf("/login"));
            browser.driver().get(link);

            open("/job?name=Letters.collect", "main", "Throughput");
            submit("pause");
            submit("resume");
            open("/applications/returns", "main", "Members");
            browser.driver().get("about:blank");
        } finally {
            address = embedded;
        }
    }

    @Test
    void aQueueShowsWhatRunsAndHowManyWait() {
        open("/queues", ".facts dd, .actions a", "1 of at most 1|2|audit-1");
    }
}
