package dev.inlay.spring.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.job.client.RawJobClient;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobName;
import dev.inlay.job.JobOptions;
import dev.inlay.job.ScheduledJob;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Applications whose methods declare schedules or handle many jobs, with their jobs in a file. */
@Tag("slow")
class DeclaredJobTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    static class Reports {

        @Job(value = "report", cron = "${report.cron:0 30 8 * * MON-FRI}", zone = "Europe/Berlin")
        void report() {}

        @Job(every = "${cleanup.period:7d}")
        void cleanUp() {}
    }

    static class Calls {

        final Set<String> all = ConcurrentHashMap.newKeySet();

        @Job(value = "tick", every = "#{2 * 500}")
        void tick(@JobName String name) {
            all.add(name);
        }

        @Job("expire-*")
        void any(int data, @JobName String name) {
            all.add("any " + name + " " + data);
        }

        @Job("expire-offer-*")
        void offer(@JobName String name) {
            all.add("offer " + name);
        }

        @Job("expire-offer-1")
        void exact() {
            all.add("exact");
        }

        @Job("a*b")
        void literal() {
            all.add("literal");
        }
    }

    private ConfigurableApplicationContext start(List<Class<?>> beans, String... properties) {
        Stream<String> common = Stream.of(
                "--spring.application.name=orders",
                "--spring.main.lazy-initialization=true",
                "--inlay.components.statestore.type=state.sqlite",
                "--inlay.components.statestore.metadata.connectionString=" + folder.resolve("state.db"));
        return new SpringApplicationBuilder(JobMethodTests.Application.class)
                .sources(beans.toArray(Class<?>[]::new))
                .web(WebApplicationType.NONE)
                .run(Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
    }

    private static Map<String, String> schedules(ConfigurableApplicationContext application) {
        return application.getBean(JobClient.class).blocking().list().stream()
                .collect(Collectors.toMap(
                        ScheduledJob::name, job -> String.valueOf(job.options().schedule())));
    }

    private static Instant nextCleanup(ConfigurableApplicationContext application) {
        RawJobClient jobs = application.getBean(InlayRuntime.class).client(RawJobClient.class);
        return Objects.requireNonNull(
                jobs.get("Reports.cleanUp").mapNotNull(jobs::nextTime).block(LIMIT));
    }

    @Test
    void aScheduleFollowsTheCodeAcrossRestartsAlsoWithLazyBeans() {
        Instant due;
        try (ConfigurableApplicationContext first = start(List.of(Reports.class))) {
            assertThat(schedules(first))
                    .isEqualTo(Map.of(
                            "report", "TZ=Europe/Berlin 0 30 8 * * MON-FRI", "Reports.cleanUp", "@every 168h0m0s"));
            due = nextCleanup(first);
            first.getBean(JobClient.class).blocking().schedule("manual", JobOptions.cron("@daily"));
        }
        try (ConfigurableApplicationContext changed = start(List.of(Reports.class), "--report.cron=0 0 9 * * *")) {
            assertThat(schedules(changed)).containsEntry("report", "TZ=Europe/Berlin 0 0 9 * * *");
            assertThat(nextCleanup(changed)).isEqualTo(due);
        }
        try (ConfigurableApplicationContext disabled =
                start(List.of(Reports.class), "--report.cron=-", "--cleanup.period=1h30m")) {
            assertThat(schedules(disabled)).isEqualTo(Map.of("manual", "@daily", "Reports.cleanUp", "@every 1h30m0s"));
            assertThat(nextCleanup(disabled)).isBefore(due);
        }
        try (ConfigurableApplicationContext removed = start(List.of())) {
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(schedules(removed)).containsOnlyKeys("manual"));
        }
    }

    @Test
    void aJobCallsTheMethodWithItsNameOrTheLongestPattern() {
        try (ConfigurableApplicationContext application = start(List.of(Calls.class))) {
            JobClient jobs = application.getBean(JobClient.class);
            for (String name : List.of("expire-cart-1", "expire-offer-1", "expire-offer-2", "expire-*", "a*b")) {
                jobs.blocking().schedule(name, JobOptions.after(Duration.ZERO), 7);
            }

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(application.getBean(Calls.class).all)
                            .containsExactlyInAnyOrder(
                                    "tick",
                                    "any expire-cart-1 7",
                                    "exact",
                                    "offer expire-offer-2",
                                    "any expire-* 7",
                                    "literal"));
        }
    }

    static class Pattern {
        @Job(value = "expire-*", every = "1h")
        void run() {}
    }

    static class WithData {
        @Job(every = "1h")
        void run(String data) {}
    }

    static class Both {
        @Job(cron = "@daily", every = "1h")
        void run() {}
    }

    static class Nameless {
        @Job
        void run() {}
    }

    static class NumberAsName {
        @Job("expire-*")
        void run(@JobName int name) {}
    }

    private void assertRefused(Class<?> bean, String reason, String... properties) {
        assertThatIllegalStateException()
                .isThrownBy(() -> start(List.of(bean), properties))
                .withMessageContainingAll("the method " + bean.getSimpleName(), reason);
    }

    @Test
    void aBadDeclarationFailsTheStartWithTheReason() {
        assertRefused(Reports.class, "0 61 * * * *' is not a valid schedule", "--report.cron=0 61 * * * *");
        assertRefused(Reports.class, "every is 'often' (expected: a duration", "--cleanup.period=often");
        assertRefused(Reports.class, "every is '-1h' (expected: more than zero)", "--cleanup.period=-1h");
        assertRefused(Reports.class, "'missing'", "--cleanup.period=${missing}");
        assertRefused(Pattern.class, "has a schedule and the pattern 'expire-*'");
        assertRefused(WithData.class, "a declared job has no data");
        assertRefused(Both.class, "expected: exactly one of them");
        assertRefused(Nameless.class, "has no name");
        assertRefused(NumberAsName.class, "@JobName on a parameter of the type int");
    }
}
