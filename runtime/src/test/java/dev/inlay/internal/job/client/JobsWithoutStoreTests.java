package dev.inlay.internal.job.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.InlayRuntime;
import dev.inlay.InlayRuntimes;
import dev.inlay.RuntimeOptions;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.pubsub.PublishRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class JobsWithoutStoreTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final JobOptions LATER = JobOptions.after(Duration.ofDays(1));

    @Test
    void aJobIsRefusedWithTheCureAlsoBeforeACommitAndWhenItIsDeclared() {
        InlayRuntime runtime = InlayRuntimes.builder(RuntimeOptions.of("shop").withHostAddress("127.0.0.1"))
                .build();
        runtime.start().block(LIMIT);
        try {
            List<PublishRequest> outbox = new ArrayList<>();
            JobClient inTransaction = runtime.client(JobChanges.class)
                    .client((_, change) -> Mono.fromSupplier(() -> outbox.add(change.get())));
            List<Mono<Void>> calls = List.of(
                    runtime.client(JobClient.class).schedule("report", LATER),
                    inTransaction.schedule("report", LATER),
                    Mono.defer(() -> runtime.client(DeclaredJobs.class).start(Map.of("report", "@daily"))));

            assertThat(calls)
                    .allSatisfy(call -> assertThatThrownBy(() -> call.block(LIMIT))
                            .hasMessageContainingAll("no state store", "actorStateStore", "state.in-memory"));
            assertThat(outbox).isEmpty();
            assertThat(runtime.client(JobClient.class).list().collectList().block(LIMIT))
                    .isEmpty();
        } finally {
            runtime.stop().block(LIMIT);
        }
    }
}
