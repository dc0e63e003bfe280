package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.typed.client.WorkflowOutbox;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** Calls outside of a transaction, while the outbox has something that was committed for their workflow. */
class SlowOutboxTests {

    private final BeanLab beans = new BeanLab(1, 1, false);
    private final Lab lab = beans.lab;
    private boolean hasRow = true;
    private boolean answersAtOnce = true;
    private WorkflowClient client;

    @BeforeEach
    void deploy() {
        beans.deploy(run -> run.next() + run.next());
        client = beans.clientWith(new WorkflowOutbox() {
            @Override
            public Mono<Boolean> offer(Supplier<PublishRequest> event, Mono<Void> check) {
                return Mono.just(false);
            }

            @Override
            public Mono<Void> rememberStart(String instanceId, byte[] start) {
                return Mono.empty();
            }

            @Override
            public Mono<byte[]> rememberedStart(String instanceId) {
                return Mono.empty();
            }

            @Override
            public Mono<Boolean> mayHave(String instanceId) {
                return Mono.fromSupplier(() -> hasRow);
            }

            @Override
            public Mono<Boolean> mayHaveAtOnce(String instanceId) {
                return Mono.defer(() -> answersAtOnce ? mayHave(instanceId) : Mono.empty());
            }
        });
    }

    @AfterEach
    void close() {
        beans.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWorkflowWhoseStartIsCommittedIsNeverUnknown(boolean hasFreeConnection) {
        answersAtOnce = hasFreeConnection;
        for (Mono<?> call : List.of(
                client.signal(Script.class, "w", script -> script.add("a")),
                client.query(Script.class, "w", Script::items),
                client.result("w", String.class),
                client.get("w"),
                client.resume("w"),
                client.retry("w", false),
                client.purge("w"),
                client.terminate("w"))) {
            assertThatThrownBy(() -> lab.result(call))
                    .hasMessageContainingAll("cannot be reached", "is still in the outbox");
        }
    }

    @Test
    void aSignalWaitsForTheStartIfTheOutboxDoesNotAnswerAtOnce() {
        answersAtOnce = false;

        client.signal(Script.class, "w", script -> script.add("early, ")).subscribe();
        lab.pass(Duration.ofSeconds(4));
        beans.start("w", "");
        hasRow = false;
        lab.pass(Duration.ofSeconds(2));
        beans.signal("w", "late");

        assertThat(beans.result("w")).isEqualTo("early, late");
    }

    @Test
    void aSignalDoesNotOvertakeACommittedOneButTheStatusCanBeRead() {
        beans.start("w", "");
        assertThat(lab.result(client.get("w")).status()).isEqualTo(WorkflowStatus.RUNNING);

        client.signal(Script.class, "w", script -> script.add("direct")).subscribe();
        lab.pass(Duration.ofSeconds(20));
        beans.signal("w", "committed, ");
        hasRow = false;

        assertThat(beans.result("w")).isEqualTo("committed, direct");
    }
}
