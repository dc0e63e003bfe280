package dev.inlay.spring.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.JobOptions;
import dev.inlay.job.JobStatus;
import dev.inlay.job.TaskOptions;
import dev.inlay.spring.internal.method.InlayMethodAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import jakarta.annotation.Priority;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;

/** Stored work finds its method and its bean after a deployment, on the same file. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class MethodNameTests {

    private static final String ONLY_ENQUEUES = "--inlay.jobs.exclude=*";

    private final List<String> calls = new CopyOnWriteArrayList<>();

    @TempDir
    Path home;

    @ImportAutoConfiguration({InlayAutoConfiguration.class, InlayMethodAutoConfiguration.class})
    static class Application {}

    @SuppressWarnings("NullAway.Init")
    abstract static class Recording {
        @Autowired
        MethodNameTests test;

        void note(String call) {
            test.calls.add(getClass().getSimpleName() + " " + call);
        }
    }

    private void deploy(List<Class<?>> beans, Consumer<BlockingJobClient> use, String... properties) {
        Stream<String> common = Stream.of(
                "--spring.application.name=shop",
                "--spring.main.banner-mode=off",
                "--HOME=" + home,
                "--inlay.isolated=false");
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                .sources(beans.toArray(Class<?>[]::new))
                .web(WebApplicationType.NONE)
                .initializers(started -> started.getBeanFactory().registerSingleton("test", this))
                .run(Stream.concat(common, Stream.of(properties)).toArray(String[]::new))) {
            use.accept(context.getBean(JobClient.class).blocking());
        }
    }

    private void awaitCalls(String... expected) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(calls).containsExactlyInAnyOrder(expected));
        calls.clear();
    }

    private static List<String> methods(BlockingJobClient jobs) {
        return jobs.methods().stream().map(JobMethodStatus::name).toList();
    }

    abstract static class Channel extends Recording {
        @Durable("deliver")
        void deliver(int id) {
            note("delivers " + id);
        }

        @Job(every = "1h")
        void poll() {}
    }

    @Component("mail")
    static class Mail extends Channel {}

    @Component("sms")
    static class Sms extends Channel {}

    @Test
    void aSecondBeanLeavesTheTasksAndTheScheduleOfTheFirst() {
        Instant[] due = new Instant[1];
        deploy(
                List.of(Mail.class),
                jobs -> {
                    assertThat(methods(jobs)).containsExactly("Mail.poll", "deliver.mail");
                    jobs.enqueue(Mail.class, mail -> mail.deliver(1));
                    due[0] = status(jobs, "Mail.poll").nextTime();
                },
                ONLY_ENQUEUES);

        deploy(List.of(Sms.class, Mail.class), jobs -> {
            awaitCalls("Mail delivers 1");
            assertThat(methods(jobs)).containsExactly("Mail.poll", "Sms.poll", "deliver.mail", "deliver.sms");
            assertThat(status(jobs, "Mail.poll").nextTime()).isEqualTo(due[0]);
        });
    }

    @Test
    void theNamesOfAReleaseStillResolveInTasksCallsAndProperties(CapturedOutput log) {
        deploy(
                List.of(Mail.class),
                jobs -> {
                    jobs.pause("deliver");
                    jobs.schedule("inlay.task:deliver:1", JobOptions.after(Duration.ZERO), List.of(1));
                    assertThat(jobs.paused()).containsExactly("deliver.mail");
                    assertThat(status(jobs, "inlay.task:deliver:1").state()).isEqualTo(JobStatus.State.PAUSED);
                    jobs.resume("deliver");

                    awaitCalls("Mail delivers 1");
                    assertThat(status(jobs, "Channel.poll").name()).isEqualTo("Mail.poll");
                },
                "--inlay.jobs.include=deliver");

        assertThat(log).doesNotContain("matches no job method");
    }

    static class Before extends Recording {
        @Durable
        void send(int id) {
            note("sends " + id);
        }

        @Job("late-*")
        void late() {}

        @Job(every = "1h")
        void bill() {}
    }

    static class After extends Recording {
        @Durable(formerNames = "Before.send")
        void deliver(int id) {
            note("delivers " + id);
        }

        @Job(value = "overdue-*", formerNames = "late-*")
        void overdue(int id) {
            note("reminds " + id);
        }

        @Job(every = "1h", formerNames = "Before.bill")
        void invoice() {}
    }

    @Test
    void tasksJobsAndSchedulesFollowARenameAndItsRollback() {
        Instant[] due = new Instant[1];
        deploy(
                List.of(Before.class),
                jobs -> {
                    jobs.enqueue(Before.class, before -> before.send(1));
                    jobs.schedule("late-2", JobOptions.after(Duration.ZERO), 2);
                    due[0] = status(jobs, "Before.bill").nextTime();
                },
                ONLY_ENQUEUES);

        String[] later = new String[1];
        deploy(List.of(After.class), jobs -> {
            awaitCalls("After delivers 1", "After reminds 2");
            assertThat(status(jobs, "After.invoice").nextTime()).isEqualTo(due[0]);
            assertThat(jobs.list()).extracting(job -> job.name()).containsExactly("After.invoice");
            later[0] = jobs.enqueue(After.class, after -> after.deliver(3), TaskOptions.after(Duration.ofDays(1)));
        });

        deploy(List.of(Before.class), jobs -> {
            jobs.runNow(later[0]);
            awaitCalls("Before sends 3");
            assertThat(status(jobs, "Before.bill").nextTime()).isEqualTo(due[0]);
        });
    }

    @Test
    void aFormerNameThatAnotherMethodHasFailsTheStart() {
        assertThatThrownBy(() -> deploy(List.of(Before.class, After.class), jobs -> {}))
                .hasMessageContainingAll("After.", "has the former name", "one method for the stored work");
    }

    private static JobStatus status(BlockingJobClient jobs, String name) {
        return Objects.requireNonNull(jobs.status(name), name);
    }

    interface ByPrimary {
        void first();
    }

    interface ByFallback {
        void second();
    }

    interface ByPriority {
        void third();
    }

    interface Gateway {
        void charge();
    }

    @Priority(2)
    static class Live extends Recording implements ByPrimary, ByFallback, ByPriority, Gateway {
        @Durable
        @Override
        public void first() {
            note("first");
        }

        @Durable
        @Override
        public void second() {
            note("second");
        }

        @Durable
        @Override
        public void third() {
            note("third");
        }

        @Durable
        @Override
        public void charge() {
            note("charges");
        }
    }

    @Primary
    static class Sandbox extends Recording implements ByPrimary, Gateway {
        @Durable
        @Override
        public void first() {
            note("first");
        }

        @Override
        public void charge() {}
    }

    @Fallback
    @Priority(1)
    static class Spare implements ByFallback {
        @Durable
        @Override
        public void second() {}
    }

    @Priority(1)
    static class Preferred extends Recording implements ByPriority {
        @Durable
        @Override
        public void third() {
            note("third");
        }
    }

    @Test
    void aTaskRunsOnTheBeanThatSpringInjects() {
        deploy(List.of(Live.class, Sandbox.class, Spare.class, Preferred.class), jobs -> {
            jobs.enqueue(ByPrimary.class, ByPrimary::first);
            jobs.enqueue(ByFallback.class, ByFallback::second);
            jobs.enqueue(ByPriority.class, ByPriority::third);
            jobs.enqueue(Live.class, Live::charge);

            awaitCalls("Sandbox first", "Live second", "Preferred third", "Live charges");
            assertThatThrownBy(() -> jobs.enqueue(Gateway.class, Gateway::charge))
                    .hasMessageContainingAll("Sandbox", "Gateway.charge lacks @Durable");
        });
    }
}
