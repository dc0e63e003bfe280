package dev.inlay.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.job.JobClient;
import dev.inlay.workflow.WorkflowClient;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.BaggageInScope;
import io.micrometer.tracing.Tracer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.MDC;
import org.springframework.beans.factory.BeanFactory;
import reactor.util.context.Context;

/** The values that are stored with the work. */
class ContextTests extends BackgroundContract {

    /** The events of a binding come from other systems. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "BINDING")
    void work_has_the_named_context_of_its_creator_and_no_other(Kind kind) {
        Office.TENANT.set("n&rth=\u00f6");
        MDC.put("request", "7");
        MDC.put("user", "ann");

        for (String method : List.of("plain", "async", "mono")) {
            assertThat(contextIn(kind, configured, method))
                    .as(method)
                    .succeedsWithin(LIMIT)
                    .isEqualTo("n&rth=\u00f6 7 null gold");
        }
        assertThat(contextIn(kind, standard, "plain"))
                .succeedsWithin(LIMIT)
                .asString()
                .startsWith("null null null");
        Office.TENANT.remove();
        MDC.clear();
        assertThat(contextIn(kind, configured, "async")).succeedsWithin(LIMIT).isEqualTo("null null null gold");
    }

    private static CompletableFuture<String> contextIn(Kind kind, BeanFactory app, String method) {
        CompletableFuture<String> seen = new CompletableFuture<>();
        Tracer tracer = app.getBean(Tracer.class);
        Observation.createNotStarted("request", app.getBean(ObservationRegistry.class))
                .observe(() -> {
                    try (BaggageInScope ignored = tracer.createBaggageInScope("plan", "gold")) {
                        submit(
                                kind,
                                app,
                                method,
                                script -> seen.complete(
                                        Office.TENANT.get() + " " + MDC.get("request") + " " + MDC.get("user") + " "
                                                + tracer.getAllBaggage().get("plan")));
                    }
                });
        return seen;
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "BINDING")
    void a_context_that_is_too_large_is_refused(Kind kind) {
        MDC.put("request", "x".repeat(3000));

        assertThatThrownBy(() -> submit(kind, configured, "plain", script -> {}))
                .hasMessageContaining("inlay.background.context.max-size")
                .hasMessageNotContaining("xxx");
    }

    @Test
    void each_event_of_a_batch_has_its_own_tenant() {
        Map<Integer, String> seen = new ConcurrentHashMap<>();
        List<String> tenants = Arrays.asList("north", "south", null, "north");

        IntStream.range(0, tenants.size()).forEach(index -> {
            Office.TENANT.set(tenants.get(index));
            submit(Kind.LISTENER, configured, "batch", script -> seen.put(index, String.valueOf(Office.TENANT.get())));
        });

        until(() -> seen.size() == tenants.size());
        assertThat(seen).isEqualTo(Map.of(0, "north", 1, "south", 2, "null", 3, "north"));
    }

    @Test
    void a_workflow_passes_its_context_to_those_that_it_starts_and_to_its_next_run() {
        List<String> seen = new CopyOnWriteArrayList<>();
        String id = new Script(script -> seen.add(Office.TENANT.get())).id;
        Office.TENANT.set("north");

        configured.getBean(WorkflowClient.class).blocking().start(Office.Tour.class, id, tour -> tour.run(id, false));

        until(() -> seen.size() == 3);
        assertThat(seen).containsOnly("north");
    }

    @ParameterizedTest
    @EnumSource(names = {"JOB", "TASK", "LISTENER", "ACTIVITY"})
    void a_retry_has_the_context_and_passes_it_to_the_work_that_it_creates(Kind kind) {
        CompletableFuture<String> seen = new CompletableFuture<>();
        Office.TENANT.set("north");

        submit(kind, configured, "plain", script -> {
            script.failOnce();
            submit(Kind.TASK, configured, "plain", next -> seen.complete(Office.TENANT.get()));
        });

        assertThat(seen).succeedsWithin(LIMIT).isEqualTo("north");
    }

    @Test
    void the_reactor_context_of_the_caller_precedes_its_thread() {
        CompletableFuture<String> seen = new CompletableFuture<>();
        String id = new Script(script -> seen.complete(Office.TENANT.get())).id;
        Office.TENANT.set("north");

        configured
                .getBean(JobClient.class)
                .enqueue(Tasks.class, tasks -> tasks.plain(id))
                .contextWrite(Context.of("tenant", "south"))
                .block(LIMIT);

        assertThat(seen).succeedsWithin(LIMIT).isEqualTo("south");
    }
}
