package dev.inlay.test.defaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowContext;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** What an application gets without any setting of Inlay. */
class DefaultsTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path home;

    @EnableAutoConfiguration
    static class Application {}

    static class Before {

        record Payout(String id, int amount) {}

        @Durable("pay")
        void pay(Payout payout) {}
    }

    static class After {

        record Payout(String id, int cents) {}

        final List<Payout> paid = new CopyOnWriteArrayList<>();

        @Durable("pay")
        void pay(Payout payout) {
            paid.add(payout);
        }
    }

    @Workflow
    public static class Nap {

        private final WorkflowContext flow;

        public Nap(WorkflowContext flow) {
            this.flow = flow;
        }

        @Run
        public String run() {
            flow.sleep(Duration.ofMillis(1));
            return "rested";
        }
    }

    private ConfigurableApplicationContext start(WebApplicationType type, List<Class<?>> beans, String... properties) {
        Stream<String> common = Stream.of(
                "--spring.application.name=shop",
                "--spring.main.banner-mode=off",
                "--server.port=0",
                "--HOME=" + home,
                "--inlay.isolated=false");
        return new SpringApplicationBuilder(Application.class)
                .sources(beans.toArray(Class<?>[]::new))
                .web(type)
                .run(Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
    }

    @Test
    void aStoredTaskWhoseFieldWasRenamedWaitsInsteadOfRunningWithZero() {
        try (var old = start(WebApplicationType.NONE, List.of(Before.class), "--inlay.jobs.exclude=*")) {
            jobs(old).enqueue(Before.class, payouts -> payouts.pay(new Before.Payout("stored", 500)));
        }

        try (var next = start(WebApplicationType.NONE, List.of(After.class))) {
            jobs(next).enqueue(After.class, payouts -> payouts.pay(new After.Payout("control", 500)));
            List<After.Payout> paid = next.getBean(After.class).paid;
            Contracts contracts = next.getBean(InlayRuntime.class).client(Contracts.class);

            await().atMost(LIMIT)
                    .until(() -> !paid.isEmpty() && !contracts.waiting().isEmpty());
            assertThat(paid).containsExactly(new After.Payout("control", 500));
            assertThat(contracts.waiting().getFirst().cure()).contains("@JsonAlias(\"amount\")");
        }
    }

    private static BlockingJobClient jobs(ConfigurableApplicationContext context) {
        return context.getBean(JobClient.class).blocking();
    }

    @Test
    void withoutAClusterAWebApplicationOpensItsInternalPortUnlessItOptsOut() {
        try (var context = start(WebApplicationType.SERVLET, List.of())) {
            assertThat(context.getBean(InlayRuntime.class).internalAddress()).isNotNull();
        }
        try (var context = start(WebApplicationType.SERVLET, List.of(), "--inlay.start.port=when-needed")) {
            assertThat(context.getBean(InlayRuntime.class).internalAddress()).isNull();
        }
    }

    /** daprd reads one key for each event. */
    @ParameterizedTest
    @CsvSource({"false, false", "true, true"})
    void aHistoryIsCompactUnlessDaprdMayTakeOver(boolean hasDaprReminders, boolean hasKeyOfSecondEvent)
            throws SQLException {
        try (var context =
                start(WebApplicationType.NONE, List.of(), "--inlay.workflows.dapr-reminders=" + hasDaprReminders)) {
            BlockingWorkflowClient workflows =
                    context.getBean(WorkflowClient.class).blocking();
            assertThat(workflows.result(workflows.start(Nap.class, "w", Nap::run), String.class))
                    .isEqualTo("rested");
        }

        List<String> keys = stateKeys();
        assertThat(keys).anyMatch(key -> key.endsWith("history-000000"));
        assertThat(keys.stream().anyMatch(key -> key.endsWith("history-000001")))
                .isEqualTo(hasKeyOfSecondEvent);
    }

    private List<String> stateKeys() throws SQLException {
        try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + home.resolve(".inlay/state/shop.db"));
                Statement query = file.createStatement();
                ResultSet rows = query.executeQuery("SELECT key FROM state")) {
            List<String> keys = new ArrayList<>();
            while (rows.next()) {
                keys.add(rows.getString(1));
            }
            return keys;
        }
    }

    @ParameterizedTest
    @CsvSource({"activity-stop-timeout=-1s, 0s for no wait", "compact-history=true, daprd cannot read a compact history"
    })
    void aSettingOfWorkflowsThatCannotWorkIsRefused(String setting, String reason) {
        assertThatThrownBy(() -> start(
                        WebApplicationType.NONE,
                        List.of(),
                        "--inlay.workflows.dapr-reminders=true",
                        "--inlay.workflows." + setting))
                .rootCause()
                .hasMessageContaining(reason);
    }

    /** An unknown property stops the start if it resembles a known one. */
    @Test
    void anApplicationThatSetsTheVersionOfTheDefaultsOrOneOfItsSwitchesStarts() {
        Stream<String> switches = Stream.of(
                "exact-json",
                "background.spring-advice",
                "background.strict",
                "contract.strict",
                "jobs.follow-own-key",
                "jobs.history.arguments",
                "jobs.spring-cron",
                "outbox.jobs",
                "outbox.ordered-jobs",
                "pubsub.keep-all-undeliverable",
                "state.transactional",
                "workflows.exclusive-handlers",
                "workflows.interrupt-activities",
                "workflows.strict",
                "workflows.strict-runs");
        String[] properties = Stream.concat(
                        Stream.of("--inlay.defaults=latest"), switches.map(name -> "--inlay." + name + "=false"))
                .toArray(String[]::new);

        try (var context = start(WebApplicationType.NONE, List.of(), properties)) {
            assertThat(context.isRunning()).isTrue();
        }
    }
}
