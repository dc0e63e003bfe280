package com.example.runs.contract;

import static com.example.runs.Instance.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.runs.Access;
import com.example.runs.Instance;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorContext;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.Schedule;
import dev.inlay.job.JobOptions;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** An application with a method for each case. */
@EnableAutoConfiguration
@EnableAsync(proxyTargetClass = true)
@EnableScheduling
@Import({
    Behaviour.class,
    QueueBindings.class,
    TaskMethods.class,
    ActivityMethods.class,
    HandlerMethods.class,
    ScheduledMethods.Without.class,
    ScheduledMethods.OnMethod.class,
    ScheduledMethods.InService.class,
    ScheduledMethods.InNested.class
})
class Plant {
    @Bean
    SimpleAsyncTaskExecutor taskExecutor() {
        return new SimpleAsyncTaskExecutor();
    }

    @Topic(name = "dead")
    public void dead(String id) {
        Probe.of(id).isDeadLetter = true;
    }

    @Actor(value = "Reminded", callTimeout = "${timeout}")
    public static class Reminded extends HandlerMethods {
        private final ActorContext context;

        Reminded(ActorContext context) {
            this.context = context;
        }

        public void remind(String method) {
            context.createReminder(method, Schedule.after(Duration.ZERO), context.id());
        }
    }

    @Workflow
    public static class Errand {
        private final ActivityMethods activities;

        Errand(ActivityMethods activities) {
            this.activities = activities;
        }

        @Run
        public void run(String method, String id) {
            call(ActivityMethods.class, activities, method, id);
        }
    }

    private static <T> void call(Class<T> type, T target, String method, String id) {
        ReflectionUtils.invokeMethod(ClassUtils.getMethod(type, method, String.class), target, id);
    }

    /** With JDBC, admission is turned off, on which no other protection may depend. */
    static Instance start(Access access, HikariDataSource pool, Path home, String timeout, int deliveries)
            throws IOException {
        Path policy = home.resolve("resiliency.yaml");
        List<String> properties = new ArrayList<>(List.of(
                "timeout=" + timeout,
                "inlay.resources-paths=" + policy,
                "inlay.shutdown-grace=4s",
                "inlay.pubsub.listener.concurrency=8",
                "inlay.pubsub.listener.retry.max-attempts=" + deliveries));
        if (access == Access.JDBC) {
            properties.add("inlay.background.connections=0");
        }
        List<String> bindings = Case.allFor(Case.Cause.TIMEOUT).stream()
                .map(row -> row.method().toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
        bindings.forEach(name -> properties.add("inlay.components." + name + ".type=bindings.queue"));
        String targets = Stream.concat(Stream.of("pubsub"), bindings.stream())
                .map(name -> name + ": {inbound: {timeout: limit}}")
                .collect(Collectors.joining(", "));
        Files.writeString(policy, """
                apiVersion: dapr.io/v1alpha1
                kind: Resiliency
                metadata: {name: timeouts}
                spec:
                  policies: {timeouts: {limit: %s}}
                  targets: {components: {%s}}
                """.formatted(timeout, targets));
        return Instance.start(Plant.class, access, pool, home, properties.toArray(String[]::new));
    }

    static void submit(Instance app, Probe probe) {
        String id = probe.row.id();
        String method = probe.row.method();
        ActorClient actors = app.bean(ActorClient.class);
        switch (probe.row.kind()) {
            case TASK ->
                probe.job = app.jobs().enqueue(TaskMethods.class, tasks -> call(TaskMethods.class, tasks, method, id));
            case JOB -> {
                probe.job = method + "-" + id;
                app.jobs().schedule(probe.job, JobOptions.after(Duration.ZERO), id);
            }
            case SCHEDULED -> {
                probe.job = ScheduledMethods.jobOf(probe.row);
                eventually(() ->
                        assertThat(app.jobs().runNow(probe.job)).as(probe.job).isTrue());
            }
            case ACTIVITY -> app.workflows().start(Errand.class, id, errand -> errand.run(method, id));
            case LISTENER -> app.bean(PublishClient.class).blocking().publish("pubsub", method, id);
            case BINDING -> QueueBindings.queue(method).add(id);
            case REMINDER -> actors.blocking().invoke(new ActorKey("Reminded", id), "remind", method, String.class);
            case ACTOR ->
                actors.invoke(new ActorKey("Called", id), method, id, String.class)
                        .subscribe(null, failure -> probe.callerFailure = failure);
        }
    }

    static void cancel(Instance app, Probe probe) {
        if (probe.row.isJob()) {
            app.jobs().cancel(probe.job);
        } else {
            app.workflows().cancel(probe.row.id());
        }
    }

    /** Whether the source of the work shows that no further run will come, as far as it can be asked. */
    static boolean isDone(Instance app, Probe probe) {
        return switch (probe.row.kind()) {
            case TASK, JOB -> app.jobs().status(probe.job) == null;
            case SCHEDULED ->
                app.jobs().status(probe.job).nextTime().isAfter(Instant.now().plus(Duration.ofDays(1)));
            case ACTIVITY -> app.workflows().get(probe.row.id()).status().hasEnded();
            case ACTOR -> probe.callerFailure != null;
            case LISTENER, BINDING, REMINDER -> true;
        };
    }
}
