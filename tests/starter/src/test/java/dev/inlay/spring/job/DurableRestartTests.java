package dev.inlay.spring.job;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobContext;
import dev.inlay.job.JobStatus;
import dev.inlay.spring.internal.method.InlayMethodAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Durable methods in an application that is stopped and started again with the same file. */
@Tag("slow")
class DurableRestartTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final CountDownLatch end = new CountDownLatch(1);

    @EnableScheduling
    @ImportAutoConfiguration({InlayAutoConfiguration.class, InlayMethodAutoConfiguration.class})
    static class Reports {
        private final List<String> calls;
        private final CountDownLatch end;

        Reports(DurableRestartTests test) {
            this.calls = test.calls;
            this.end = test.end;
        }

        @Durable
        @Scheduled(fixedRateString = "1d")
        void daily() {
            calls.add("daily");
        }

        @Durable
        @Scheduled(initialDelay = 1)
        void warmUp() {
            calls.add("warm up");
        }

        @Durable(attempts = 1)
        void export() throws InterruptedException {
            calls.add("export in attempt " + JobContext.current().attempt());
            end.await();
        }
    }

    @AfterEach
    void endExport() {
        end.countDown();
    }

    @Test
    void aRestartRepeatsTheRunThatItCutOffAndTheRunOfEachStartButContinuesASchedule(@TempDir Path home) {
        Instant tomorrow;
        try (ConfigurableApplicationContext context = start(home)) {
            BlockingJobClient jobs = context.getBean(JobClient.class).blocking();
            jobs.enqueue(Reports.class, Reports::export);
            await().atMost(LIMIT)
                    .until(() -> calls.size() == 3
                            && jobs.get("Reports.warmUp") == null
                            && daily(jobs).state() == JobStatus.State.SCHEDULED);
            tomorrow = daily(jobs).nextTime();
        }
        calls.clear();
        end.countDown();

        try (ConfigurableApplicationContext context = start(home)) {
            await().atMost(LIMIT).until(() -> calls.size() >= 2);

            assertThat(daily(context.getBean(JobClient.class).blocking()).nextTime())
                    .isEqualTo(tomorrow);
            assertThat(calls).containsExactlyInAnyOrder("warm up", "export in attempt 1");
        }
    }

    private static JobStatus daily(BlockingJobClient jobs) {
        return requireNonNull(jobs.status("Reports.daily"));
    }

    private ConfigurableApplicationContext start(Path home) {
        return new SpringApplicationBuilder(Reports.class)
                .web(WebApplicationType.NONE)
                .initializers(context -> context.getBeanFactory().registerSingleton("test", this))
                .run(
                        "--spring.application.name=orders",
                        "--spring.main.banner-mode=off",
                        "--HOME=" + home,
                        "--inlay.isolated=false",
                        "--inlay.shutdown-grace=1s");
    }
}
