package dev.inlay.spring.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.job.Job;
import dev.inlay.spring.apps.ApplicationLauncher;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

class RestartOnOneFileTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Ticks.class)
    static class Application {}

    static class Ticks {

        final AtomicInteger count = new AtomicInteger();

        @Job(every = "200ms")
        void tick() {
            count.incrementAndGet();
        }
    }

    @Workflow("Approval")
    static class Approval {

        private final WorkflowContext flow;
        private boolean isApproved;

        Approval(WorkflowContext flow) {
            this.flow = flow;
        }

        @Run
        public Boolean run() {
            return flow.await(Duration.ofDays(1), () -> isApproved);
        }

        @Signal
        public void approve() {
            isApproved = true;
        }
    }

    private static int ticks(ConfigurableApplicationContext instance) {
        return instance.getBean(Ticks.class).count.get();
    }

    @Test
    void aNewInstanceBecomesReadyAndTakesOverWhenTheOldOneStops(@TempDir Path folder) {
        try (ApplicationLauncher launcher = new ApplicationLauncher(folder)) {
            ConfigurableApplicationContext old = launcher.start(Application.class, "shop", WebApplicationType.NONE);
            old.getBean(BlockingWorkflowClient.class).start(Approval.class, "order", Approval::run);

            ConfigurableApplicationContext next = launcher.start(Application.class, "shop", WebApplicationType.NONE);
            WorkflowClient workflows = next.getBean(WorkflowClient.class);
            CompletableFuture<Boolean> result = workflows
                    .signal(Approval.class, "order", Approval::approve)
                    .then(workflows.result("order", Boolean.class))
                    .toFuture();
            int before = ticks(old);
            await().atMost(LIMIT).until(() -> ticks(old) >= before + 3);
            assertThat(ticks(next)).isZero();
            assertThat(result).isNotDone();
            assertThat(ManagedRuntime.of(next.getBean(InlayRuntime.class)).secondInstanceWarning())
                    .contains("Another instance of 'shop'");

            old.close();

            assertThat(result).succeedsWithin(LIMIT).isEqualTo(true);
            await().atMost(LIMIT).until(() -> ticks(next) > 0);
        }
    }
}
