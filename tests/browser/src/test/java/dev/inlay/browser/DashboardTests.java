package dev.inlay.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.awt.Rectangle;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@EnabledIf(
        value = "dev.inlay.browser.Browser#isInstalled",
        disabledReason = "chromium and chromium-driver of Debian are missing")
@TestMethodOrder(OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
class DashboardTests {

    private static final Duration LIMIT = Duration.ofMinutes(1);
    static final int NAVIGATION_WIDTH = 184;

    private static Samples samples;
    private static Browser browser;
    private static String address;
    private static int orderPort;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        orderPort = Samples.freePort();
        samples = Samples.start(home, orderPort);
        String link = samples.awaitLink("Order 3 was accepted");
        address = link.substring(0, link.indexOf("/login"));
        browser = new Browser();
        browser.driver().get(link);
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
        samples.close();
    }

    private static void open(String path) {
        browser.driver().get(address + path);
    }

    /** The page with its content: the applications need some seconds until they have something to show. */
    private static void openWhenItHas(String path, String selector) {
        await().atMost(LIMIT).until(() -> {
            open(path);
            return !browser.texts(selector).isEmpty();
        });
    }

    private static String newestCall() {
        openWhenItHas("/traces?text=neworder", "tbody a");
        return String.valueOf(
                browser.driver().executeScript("return document.querySelector('tbody a').getAttribute('href')"));
    }

    static Stream<Arguments> pages() {
        return Stream.of(
                        "overview .line",
                        "applications/order-service tbody tr",
                        "applications tbody tr",
                        "actors?app=order-service .list a",
                        "components tbody tr",
                        "components/statestore tbody tr",
                        "state?app=order-service&key=order textarea",
                        "topics .panel",
                        "traces tbody tr",
                        "trace .spans .log",
                        "logs .log div",
                        "search?text=order tbody tr")
                .flatMap(page -> Stream.of(
                        Arguments.of(page, 1440, "light"),
                        Arguments.of(page, 1440, "dark"),
                        Arguments.of(page, 390, "light")));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyPageIsFitForEveryone(String page, int width, String scheme) throws IOException {
        browser.show(width, scheme);
        String path = page.substring(0, page.indexOf(' '));
        openWhenItHas(path.equals("trace") ? newestCall() : "/" + path, page.substring(page.indexOf(' ') + 1));

        browser.saveScreenshot(path.replaceAll("[?].*", "").replace('/', '-') + "-" + width + "-" + scheme);

        browser.assertFitForEveryone(width);
    }

    private static void awaitThat(ThrowingRunnable assertions) {
        await().atMost(LIMIT).untilAsserted(assertions);
    }

    @Test
    void theOverviewShowsWhoCallsWhomAndFollowsTheOrders() {
        open("/overview");

        awaitThat(() -> {
            assertThat(browser.texts(".graph .name"))
                    .containsExactlyInAnyOrder("client-service", "order-service", "pubsub", "statestore");
            assertThat(browser.texts(".graph .label"))
                    .as("about one call and one event a second, which is published to the outbox first")
                    .hasSize(4)
                    .allMatch(label -> label.matches("(0\\.[89]|1\\.[0-2]|1\\.9|2\\.[0-2])/s · .*"));
        });
        List<String> before = browser.texts(".log div");
        awaitThat(() -> assertThat(browser.texts(".log div")).isNotEqualTo(before));
    }

    @Test
    void aTraceHasTheSpansOfBothServicesAndWhatTheyLogged() {
        String trace = newestCall();

        awaitThat(() -> {
            open(trace);
            assertThat(browser.texts(".spans summary b")).contains("client-service", "order-service");
            assertThat(browser.texts(".spans .log")).anyMatch(lines -> lines.contains("Got a new order!"));
        });
    }

    @Test
    void theLastOrderIsInTheStateBrowser() {
        awaitThat(() -> {
            open("/state?app=order-service&key=order");
            assertThat(browser.texts(".list a")).contains("order");
            assertThat(browser.texts("textarea")).singleElement().asString().contains("\"orderId\"");
        });
    }

    /**
     * With {@code -Dinlay.rewrite=true} it writes {@code docs/dashboard.png}. It runs last, because its writes would change the rates
     * that the test of the overview expects.
     */
    @Test
    @Order(Integer.MAX_VALUE)
    void thePictureOfTheSamplesShowsCallsAWorkflowActorsAndTopics() throws Exception {
        Collage picture = new Collage(1440, 1120);

        browser.show(1440, "light");
        openWhenItHas("/overview", ".graph .line:nth-of-type(4)");
        picture.add(browser, "body", new Rectangle(0, 0, 1440, 385));

        browser.show(NAVIGATION_WIDTH + 1440, "light");
        openWhenItHas("/topics", "tbody a");
        assertThat(browser.texts("tbody b")).contains("orders.placed");
        picture.add(browser, "main", new Rectangle(0, 925, 1440, 195));

        browser.show(NAVIGATION_WIDTH + 720, "light");
        for (String customer : List.of("customer-1", "customer-2", "customer-3")) {
            post("/customers/" + customer + "/orders?price=120");
        }
        awaitThat(() -> {
            open("/actors?app=order-service&type=Customer&actor=customer-1");
            assertThat(browser.texts(".list a .quiet")).contains("3 active");
            assertThat(browser.texts(".values pre")).contains("120");
        });
        picture.add(browser, "main", new Rectangle(720, 385, 720, 540));

        // The first workflow loads the classes of the engine, which would distort the times in the picture.
        for (String order : List.of("order-41", "order-42")) {
            String page = "/workflow?app=order-service&id=" + order;
            post("/checkouts/" + order + "?price=120");
            openWhenItHas(page, ".steps > details:nth-child(n+3) > summary .waiting");
            post("/checkouts/" + order + "/approval");
            openWhenItHas(page, ".title .completed");
        }
        assertThat(browser.texts(".steps > details > summary b")).contains("Fulfilment.charge", "Fulfilment.ship");
        picture.add(browser, "main", new Rectangle(0, 385, 720, 540));

        picture.write("dashboard.png");
    }

    private static void post(String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + orderPort + path))
                .version(HttpClient.Version.HTTP_1_1)
                .POST(BodyPublishers.noBody())
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(request, BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(200);
    }
}
