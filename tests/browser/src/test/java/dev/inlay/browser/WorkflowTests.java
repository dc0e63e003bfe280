package dev.inlay.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** The pages of workflows, with a run of their own: their writes would change the rates that {@link DashboardTests} expects. */
@EnabledIf(
        value = "dev.inlay.browser.Browser#isInstalled",
        disabledReason = "chromium and chromium-driver of Debian are missing")
@SuppressWarnings("NullAway.Init")
class WorkflowTests {

    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String STATUS = ".title .badge";
    private static final String STEPS = ".steps > details > summary b";

    private static Samples samples;
    private static Browser browser;
    private static String address;
    private static int applicationPort;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        applicationPort = Samples.freePort();
        samples = Samples.start(home, RefundService.build(Files.createDirectory(home.resolve("app")), applicationPort));
        String link = samples.awaitLink(RefundService.STARTED);
        address = link.substring(0, link.indexOf("/login"));
        browser = new Browser();
        browser.driver().get(link);
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
        if (samples != null) {
            samples.close();
        }
    }

    @BeforeEach
    void showOnADesktop() {
        browser.show(1440, "light");
    }

    private static void openWhenItHas(String path, String selector) {
        await().atMost(LIMIT).until(() -> {
            // Drops the errors of earlier tries: the page is not found until the dashboard has seen the application.
            List<String> unused = browser.problems();
            browser.driver().get(address + path);
            return !browser.texts(selector).isEmpty();
        });
    }

    /** When it waits for its decision, no step moves a button any more. */
    private static void openWaiting(String id) {
        openWhenItHas("/workflow?app=returns&id=" + id, ".steps > details:nth-child(n+3) > summary .waiting");
    }

    private static WebElement find(String selector) {
        return browser.driver().findElement(By.cssSelector(selector));
    }

    /** Does not load the page again. */
    private static void awaitTexts(String selector, String... texts) {
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> assertThat(browser.texts(selector))
                .containsExactly(texts));
    }

    @ParameterizedTest
    @CsvSource({
        "workflows, /workflows, tbody .failed, 1440, light",
        "workflows, /workflows, tbody .failed, 390, dark",
        "workflow-failed, /workflow?app=returns&id=declined, #retry, 1440, light",
        "workflow-failed, /workflow?app=returns&id=declined, #retry, 390, light",
        "workflow-waiting, /workflow?app=returns&id=waiting, .child, 1440, dark",
        "workflow-stalled, /workflow?app=returns&id=stalled, .reasons, 1440, light"
    })
    void everyPageIsFitForEveryone(String name, String path, String selector, int width, String scheme)
            throws IOException {
        browser.show(width, scheme);
        openWhenItHas(path, selector);
        browser.driver()
                .executeScript("document.querySelectorAll('.steps details, .changes details:first-child')"
                        + ".forEach(one => one.open = true)");
        browser.saveScreenshot(name + "-" + width + "-" + scheme);

        browser.assertFitForEveryone(width);
    }

    @Test
    void aSearchLeadsToAWorkflowAndFromThereToItsChildAndItsTrace() {
        openWhenItHas("/workflows?tags=customer%3Dann", "tbody .failed");
        openWhenItHas("/workflows", "tbody .failed");
        find("[name=tags]").sendKeys("customer=ann");
        find("option[value=FAILED]").click();
        find(".fields button").click();
        awaitTexts("td.id a", "declined");

        find("td.id a").click();
        awaitTexts(STATUS, "failed");
        assertThat(browser.texts(".reasons > p")).singleElement().asString().contains("the bank has declined");
        assertThat(browser.texts(".payloads pre").get(0)).contains("<b>kettle</b>");
        assertThat(browser.texts(".steps .name .warning")).containsExactly("3 attempts");
        assertThat(browser.texts(".step td.quiet")).containsExactly("the scanner is busy", "the scanner is busy", "");

        find(".steps > details:has(.child) > summary").click();
        find(".child").click();
        awaitTexts("h1", "declined-pickup");
        find("#parent").click();
        awaitTexts("h1", "declined");

        openWhenItHas("/workflow?app=returns&id=declined", "#trace");
        find("#trace").click();
        await().atMost(LIMIT).until(() -> !browser.texts(".spans summary").isEmpty());
    }

    @Test
    void aSignalLetsTheWorkflowGoOnAndWhatIsTypedSurvivesUpdatesOfThePage() {
        openWaiting("signalled");
        find("#signal summary").click();
        find("#signal [name=name]").sendKeys("decide");
        find("#signal textarea").sendKeys("true");
        List<String> before = browser.texts(".steps .number");
        await().atMost(LIMIT).until(() -> !browser.texts(".steps .number").equals(before));

        find("#signal button").click();

        awaitTexts(STATUS, "completed");
        assertThat(browser.texts(".payloads pre")).endsWith("\"repaid\"");
        assertThat(browser.texts(".steps > details > summary .badge"))
                .containsExactly("completed", "completed", "canceled", "received", "completed");
    }

    @Test
    void aStalledWorkflowSaysWhyAndShowsTheResultThatWaitsForItsCode() {
        openWhenItHas("/workflow?app=returns&id=stalled", ".reasons");

        assertThat(browser.texts(".reasons > p")).singleElement().asString().contains("the parcel has no address");
        awaitTexts(".steps > details:first-child > summary .badge", "completed");
    }

    @Test
    void aCancellationCompensates() {
        openWaiting("cancelled");
        find("#cancel summary").click();
        find("#cancel button").click();

        awaitTexts(STATUS, "canceled");
        assertThat(browser.texts(STEPS))
                .contains("cancellation requested")
                .anyMatch(name -> name.endsWith("closeCase"));
    }

    @Test
    void aTerminationDoesNotCompensate() {
        openWaiting("terminated");
        find("#terminate summary").click();
        find("#terminate button").click();

        awaitTexts(STATUS, "terminated");
        assertThat(browser.texts(STEPS)).endsWith("terminated").noneMatch(name -> name.endsWith("closeCase"));
    }

    @Test
    void theActuatorOfTheApplicationIsEnoughToSeeAndChangeIt(@TempDir Path home) throws IOException {
        String ofTheRun = address;
        try (Samples dashboard =
                Samples.cli(home, "dashboard", "--actuator", "http://localhost:" + applicationPort + "/actuator")) {
            String link = dashboard.awaitLink("Dashboard");
            address = link.substring(0, link.indexOf("/login"));
            browser.driver().get(link);

            openWhenItHas("/applications/returns", "#members");
            assertThat(browser.texts("#members td")).contains("returns", "serving");
            assertThat(browser.texts("h2")).anyMatch(title -> title.startsWith("Actors"));
            browser.saveScreenshot("actuator-application");
            browser.assertFitForEveryone(1440);

            openWhenItHas("/workflows", "tbody .failed");
            openWaiting("remote");
            find("#cancel summary").click();
            find("#cancel button").click();
            awaitTexts(STATUS, "canceled");
        } finally {
            address = ofTheRun;
        }
    }

    @Test
    void theRetryOfACompensatedWorkflowStartsOverUnderItsId() {
        openWhenItHas("/workflow?app=returns&id=retried", "#retry");
        find("#retry summary").click();
        assertThat(find("#retry form").getText()).contains("All steps run again", "repay");
        find("#retry button").click();

        awaitTexts(STATUS, "completed");
        awaitTexts("h1", "retried");
    }

    @Nested
    class Jobs extends JobPageCases {
        Jobs() {
            super(browser, applicationPort);
        }
    }
}
