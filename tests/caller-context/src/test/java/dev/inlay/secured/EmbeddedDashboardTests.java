package dev.inlay.secured;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.dashboard.internal.page.Dashboard;
import dev.inlay.dashboard.internal.page.PageRoutes;
import dev.inlay.job.JobClient;
import dev.inlay.secured.DashboardApplication.Echo;
import dev.inlay.secured.DashboardApplication.Mails;
import dev.inlay.state.StateClient;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.WorkflowClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** The dashboard inside an application, behind a context path. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class EmbeddedDashboardTests {

    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String PAYLOAD = "<b>card 4242</b>";
    private static final String TOKEN = "0123456789abcdef";
    private static final String FAILED = "/jobs?view=failed";
    private static final String REASON = "the mailbox is full";
    private static final String ENABLED = "--inlay.dashboard.enabled=true";
    static final String WITHOUT_SECURITY = "--spring.autoconfigure.exclude="
            + String.join(
                    ",",
                    // Each generation of Spring Boot ignores the names of the other.
                    "org.springframework.boot.autoconfigure.security.servlet.SecurityAutoConfiguration",
                    "org.springframework.boot.autoconfigure.security.reactive.ReactiveSecurityAutoConfiguration",
                    "org.springframework.boot.actuate.autoconfigure.security.servlet.ManagementWebSecurityAutoConfiguration",
                    "org.springframework.boot.actuate.autoconfigure.security.reactive.ReactiveManagementWebSecurityAutoConfiguration",
                    // With Tomcat and Netty, Spring Boot 4 would have two reactive servers for a management port.
                    "org.springframework.boot.tomcat.autoconfigure.actuate.web.server.TomcatReactiveManagementContextAutoConfiguration",
                    "org.springframework.boot.security.autoconfigure.SecurityAutoConfiguration",
                    "org.springframework.boot.security.autoconfigure.UserDetailsServiceAutoConfiguration",
                    "org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration",
                    "org.springframework.boot.security.autoconfigure.web.reactive.ReactiveWebSecurityAutoConfiguration",
                    "org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration",
                    "org.springframework.boot.security.autoconfigure.actuate.web.reactive.ReactiveManagementWebSecurityAutoConfiguration");

    /** Only the paths are read, so the sources of the pages are not needed. */
    private static final PageRoutes ROUTES = Dashboard.embedded(null, null, TimeSource.system());

    @TempDir
    Path home;

    private ConfigurableApplicationContext application;
    private String root;

    private void start(WebApplicationType type, String... properties) {
        Stream<String> common = Stream.of(
                "--HOME=" + home,
                "--server.port=0",
                "--spring.main.banner-mode=off",
                "--spring.application.name=shop",
                "--server.servlet.context-path=/shop",
                "--spring.mvc.servlet.path=/web",
                "--spring.webflux.base-path=/shop/web",
                "--inlay.isolated=false");
        application = new SpringApplicationBuilder(DashboardApplication.class)
                .web(type)
                .run(Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
        root = "http://localhost:" + application.getEnvironment().getProperty("local.server.port") + "/shop/web/inlay";
    }

    @AfterEach
    void stop() {
        if (application != null) {
            application.close();
        }
    }

    private DashboardVisitor visitor() {
        return new DashboardVisitor(root);
    }

    private void createWork(DashboardVisitor visitor) {
        application.getBean(StateClient.class).blocking().save("order", PAYLOAD);
        application.getBean(JobClient.class).blocking().enqueue(Mails.class, mails -> mails.send(PAYLOAD));
        WorkflowClient workflows = application.getBean(WorkflowClient.class);
        workflows
                .start(Echo.class, "echo-1", echo -> echo.run(PAYLOAD))
                .flatMap(id -> workflows.result(id, String.class))
                .block(LIMIT);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(visitor.get(FAILED).body()).contains(REASON));
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(visitor.get("/job?name=send").body()).contains(REASON));
    }

    private static List<String> allPages() {
        List<String> paths = new ArrayList<>(List.of("/api", "/api?path=/v1.0/metadata", "/unknown"));
        for (String page : ROUTES.pagePaths()) {
            paths.add(page.replace("{id}", "shop"));
            paths.add(page.replace("{id}", "shop") + "?format=json");
        }
        return paths;
    }

    private static List<String> allForms() {
        return Stream.concat(ROUTES.formPaths().stream(), Stream.of("/api")).toList();
    }

    private static void assertAllRefused(DashboardVisitor visitor, int status) {
        assertThat(allPages()).hasSizeGreaterThan(40).allSatisfy(path -> {
            HttpResponse<String> response = visitor.get(path);
            assertThat(response.statusCode()).as(path).isEqualTo(status);
            assertThat(response.body()).as(path).doesNotContain(REASON, "statestore", "echo-1", "<table", "fields");
        });
        assertThat(allForms())
                .allSatisfy(path -> assertThat(visitor.post(path, Map.of()).statusCode())
                        .as(path)
                        .isIn(401, 403));
        assertThat(visitor.with("Accept", "text/event-stream").get(FAILED).body())
                .doesNotContain(REASON);
    }

    private static Map<String, String> retryForm(DashboardVisitor visitor) {
        Map<String, String> fields = visitor.fieldsOf(FAILED);
        fields.put("action", "retry");
        return fields;
    }

    private static Map<String, String> without(Map<String, String> fields, String name) {
        Map<String, String> others = new HashMap<>(fields);
        assertThat(others.remove(name)).as(name).isNotNull();
        return others;
    }

    private static void awaitSuccessfulRetry(DashboardVisitor visitor) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(visitor.get("/job?name=send").body()).contains("succeeded"));
    }

    @ParameterizedTest
    @CsvSource({"SERVLET, --with-csrf", "SERVLET, --without-csrf", "REACTIVE, --with-csrf"})
    void withSpringSecurityOnlyARoleSeesDataAndAReaderChangesNothing(
            WebApplicationType type, String csrf, CapturedOutput log) {
        start(type, ENABLED, csrf, "--spring.profiles.active=secured");
        DashboardVisitor admin = visitor().as("admin");
        DashboardVisitor reader = visitor().as("reader");
        createWork(admin);

        assertAllRefused(visitor(), 401);
        assertThat(visitor().get("/overview").headers().firstValue("WWW-Authenticate"))
                .as("the application's login")
                .isPresent();
        assertAllRefused(visitor().as("customer"), 403);

        assertThat(allPages())
                .allSatisfy(path ->
                        assertThat(reader.get(path).statusCode()).as(path).isIn(200, 404));
        assertThat(reader.get(FAILED).body()).contains("reader (read-only)", "disabled");
        Map<String, String> readersForm = retryForm(reader);
        assertThat(allForms())
                .allSatisfy(path -> assertThat(reader.post(path, readersForm).body())
                        .as(path)
                        .contains("You may only read"));

        Map<String, String> form = retryForm(admin);
        assertThat(admin.post("/jobs", without(form, "token")).statusCode()).isEqualTo(403);
        if (csrf.equals("--with-csrf")) {
            assertThat(admin.post("/jobs", without(form, "_csrf")).statusCode()).isEqualTo(403);
        }
        assertThat(visitor().as("admin").post("/jobs", form).statusCode())
                .as("without the cookies")
                .isEqualTo(403);
        assertThat(admin.with("Sec-Fetch-Site", "same-site").post("/jobs", form).statusCode())
                .isEqualTo(403);
        assertThat(admin.get(FAILED).body()).contains(REASON);
        assertThat(log).doesNotContain("asked on the dashboard");

        HttpResponse<String> retried =
                admin.with("Sec-Fetch-Site", "same-origin").post("/jobs?namespace=", form);
        assertThat(retried.uri()).asString().startsWith(root + "/jobs?");
        assertThat(retried.body()).contains("Retried 1 failure.");
        assertThat(admin.get(FAILED).body()).doesNotContain("Retried");
        assertThat(admin.get("/job?name=send&retried=2").body()).contains("Retried 2 failures.");
        awaitSuccessfulRetry(admin);
        assertThat(log)
                .containsPattern("admin asked on the dashboard to retry the job '[^']*send[^']*' of shop")
                .contains("The dashboard is at " + root)
                .doesNotContain("inlay.dashboard.enabled is not known");
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void withoutSpringSecurityThePrintedLinkOpensItOnlyOnThisMachine(WebApplicationType type, CapturedOutput log) {
        start(type, ENABLED, WITHOUT_SECURITY, "--spring.main.lazy-initialization=true", "--management.server.port=0");
        String link = Pattern.compile(Pattern.quote(root) + "(/login\\?t=\\S+)")
                .matcher(log)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        DashboardVisitor owner = visitor();

        assertThat(visitor().get("/login?t=wrong").statusCode()).isEqualTo(401);
        assertThat(visitor().with("X-Forwarded-For", "192.0.2.1").get(link).statusCode())
                .isEqualTo(403);
        assertThat(owner.get(link).uri()).hasToString(root + "/overview");
        createWork(owner);
        assertAllRefused(visitor(), 401);

        assertThat(List.of("", "/"))
                .allSatisfy(path -> assertThat(owner.get(path).uri()).hasToString(root + "/overview"));
        String management = "http://localhost:" + application.getEnvironment().getProperty("local.management.port");
        assertThat(List.of("/inlay", "/shop/web/inlay"))
                .allSatisfy(path -> assertThat(new DashboardVisitor(management + path)
                                .get("/assets/icon.svg")
                                .body())
                        .doesNotContain("<svg"));
        assertThat(owner.get("s").body()).isEqualTo("the application");
        assertThat(owner.get("/assets/style.css").body()).contains("nav");
        assertThat(owner.get("/applications/shop").body()).contains("href=\"../assets/style.css\"");
        assertThat(allPages()).allSatisfy(path -> assertThat(owner.get(path).body())
                .as("a link that a proxy with a prefix would break, in %s", path)
                .doesNotContainPattern("(href|src|action)=\"/"));
        assertThat(List.of("/workflow?app=shop&id=echo-1", "/state?key=order"))
                .allSatisfy(path ->
                        assertThat(owner.get(path).body()).contains("card 4242").doesNotContain(PAYLOAD));
        assertThat(owner.get("/jobs?view=all&text=card+4242").body()).contains(REASON);
        assertThat(owner.get("/overview").body()).contains("./jobs").doesNotContain("./topics", "Instances");
        assertThat(owner.get("/state").body()).doesNotContain(">order<");
        assertThat(owner.get("/state?list=true").body()).contains(">order<");
        Map<String, String> edit = owner.fieldsOf("/state?key=order");
        edit.put("value", "1");
        assertThat(owner.post("/state", edit).body()).contains("Not changed", "card 4242");
        owner.post("/jobs", retryForm(owner));
        awaitSuccessfulRetry(owner);
        assertThat(owner.with("Accept", "text/event-stream").get("/overview").body())
                .startsWith("retry: 2000\ndata: ");
    }

    @Test
    void hiddenPayloadsReachNoPageAndNoCommand(CapturedOutput log) {
        start(
                WebApplicationType.SERVLET,
                ENABLED,
                WITHOUT_SECURITY,
                "--inlay.dashboard.token=" + TOKEN,
                "--inlay.dashboard.hide-payloads=true");
        DashboardVisitor owner =
                visitor().with("Authorization", "Bearer " + TOKEN).with("X-Forwarded-For", "192.0.2.1");
        createWork(owner);
        String workflow = "/api?path=/v1.0-alpha1/workflows/inlay/instances/echo-1";

        assertThat(List.of(
                        "/workflow?app=shop&id=echo-1",
                        "/workflow?app=shop&id=echo-1&format=json",
                        "/state?key=order",
                        FAILED + "&format=json",
                        "/jobs?view=all&text=send",
                        "/api?path=/v1.0-alpha1/jobs/-/tasks%3Farguments=true",
                        "/applications/shop?format=json",
                        "/api?path=/v1.0-alpha1/failed-triggers",
                        workflow,
                        workflow + "/history"))
                .allSatisfy(path -> assertThat(owner.get(path).body())
                        .as(path)
                        .contains("(hidden)")
                        .doesNotContain("card 4242"));
        assertThat(List.of(
                        "/jobs?view=all&text=card+4242",
                        "/api?path=/v1.0-alpha1/jobs/-/tasks%3Farguments=true%26text=card%25204242"))
                .allSatisfy(path -> assertThat(owner.get(path).body())
                        .as("a search must not tell who has a value")
                        .doesNotContain(REASON));
        assertThat(List.of("/v1.0/state/statestore/order", "/v1.0-alpha1/jobs/../../v1.0/state/statestore/order"))
                .allSatisfy(path ->
                        assertThat(owner.get("/api?path=" + path).statusCode()).isEqualTo(400));
        assertThat(log).doesNotContain(TOKEN);
    }

    @Test
    void theDependencyAloneServesNothingAndAMisspeltPropertyIsNamed(CapturedOutput log) {
        start(WebApplicationType.SERVLET, WITHOUT_SECURITY, "--inlay.dashboard.enable=true");

        assertThat(visitor().get("/overview").body()).isEqualTo("the application");
        assertThat(application.getBeanDefinitionNames()).noneMatch(name -> name.startsWith("inlayDashboard"));
        assertThat(log).contains("inlay.dashboard.enable is not known and has no effect (known there: enabled, ");
    }

    @Test
    void anApplicationWithoutAWebServerIsTold(CapturedOutput log) {
        start(WebApplicationType.NONE, ENABLED, WITHOUT_SECURITY);

        assertThat(log).contains("inlay.dashboard.enabled has no effect, because the application has no web server");
    }

    @ParameterizedTest
    @CsvSource({"path=/, inlay.dashboard.path", "token=guessable, inlay.dashboard.token"})
    void anInvalidPropertyEndsTheStart(String property, String name, CapturedOutput log) {
        assertThatThrownBy(() ->
                        start(WebApplicationType.SERVLET, ENABLED, WITHOUT_SECURITY, "--inlay.dashboard." + property))
                .rootCause()
                .hasMessageContaining(name);
        assertThat(log).doesNotContain("guessable");
    }
}
