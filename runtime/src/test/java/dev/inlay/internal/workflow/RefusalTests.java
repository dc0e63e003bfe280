package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.error.ActorError;
import dev.inlay.error.ErrorCode.GrpcStatus;
import dev.inlay.error.InlayException;
import dev.inlay.internal.peer.PeerErrors;
import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.typed.client.WorkflowOutbox;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.WorkflowClient;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Mono;

/** Only a workflow refuses a call, whatever the text of another failure says. */
class RefusalTests {

    private static final String OF_STORE = "ERROR: prepared statement \"S_1\" already exists";

    private static Mono<String> startUnlessExists(WorkflowClient client, String id) {
        return client.start(Script.class, StartOptions.withId(id).unlessExists(), script -> script.run(""));
    }

    @Test
    void aStartUnlessExistsIsRetriedIfTheStoreSaysThatSomethingExists() {
        try (BeanLab beans = new BeanLab(1, 3, false)) {
            beans.deploy(run -> "done");
            for (int i = 0; i < 6; i++) {
                AtomicInteger writes = new AtomicInteger();
                beans.lab.store.aroundWrite = writer -> {
                    if (writes.incrementAndGet() == 1) {
                        throw new IllegalStateException(OF_STORE);
                    }
                };

                beans.lab.result(startUnlessExists(beans.client(), "w" + i));

                assertThat(beans.result("w" + i)).isEqualTo("done");
            }
        }
    }

    @Test
    void aStartUnlessExistsFailsIfTheDatabaseOfItsTransactionSaysThatSomethingExists() {
        try (BeanLab beans = new BeanLab(1, 1, false)) {
            WorkflowClient client = beans.clientWith(new FailingOutbox());

            assertThatThrownBy(() -> beans.lab.result(startUnlessExists(client, "w")))
                    .hasMessageContainingAll("cannot be reached", OF_STORE);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFailureWithTheWordsOfARefusalIsNoneHereNorForAnotherInstance(Refusal refusal) {
        Throwable failure = new IllegalStateException("the store has failed: " + refusal.ending());

        assertThat(Refusal.of(PeerFailures.fromPeer("w", Protocol.CREATE, failure)))
                .isNull();
        assertThat(PeerFailures.toPeer(Protocol.CREATE, failure)).hasMessageEndingWith(Refusal.RETRY.ending());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            EXISTS        | INTERNAL       | error invoke actor method: an active workflow with ID 'w' already exists
            EXISTS        | ALREADY_EXISTS | an active workflow with ID 'w' already exists
            EXISTS        | ALREADY_EXISTS | workflow 'w' has already been created
            NOT_FOUND     | INTERNAL       | error invoke actor method: no such instance exists
            NOT_COMPLETED | INTERNAL       | error invoke actor method: child 'c': orchestration has not yet completed
            ENDED         | INTERNAL       | error invoke actor method: the workflow has ended
            RETRY         | UNAVAILABLE    | key already exists: the workflow is not ready, try again
                          | INTERNAL       | error invoke actor method: relation "state" already exists
                          | INTERNAL       | error invoke actor method: an active workflow with ID 'x' already exists
                          | INTERNAL       | error invoke actor method: the lease of the workflow has ended
                          | ALREADY_EXISTS | job already exists
                          | NOT_FOUND      | table not found
            """)
    void anAnswerOfAnotherInstanceIsARefusalOnlyInTheFormsOfTheProtocol(
            @Nullable Refusal expected, GrpcStatus code, String text) {
        assertThat(Refusal.of(PeerFailures.fromPeer("w", Protocol.CREATE, answer(code, text))))
                .isEqualTo(expected);
    }

    @Test
    void onlyAnotherInstanceCanLackAMethod() {
        String ofDaprd = "no such method: InlayRetry";

        assertThat(PeerFailures.lacksMethod(Protocol.RETRY, answer(GrpcStatus.INTERNAL, ofDaprd)))
                .isTrue();
        assertThat(PeerFailures.lacksMethod(Protocol.RETRY, new IllegalStateException(ofDaprd)))
                .isFalse();
    }

    private static Throwable answer(GrpcStatus code, String text) {
        return new InlayException(ActorError.INVOKE, text, PeerErrors.of(code.number(), text, null));
    }

    private static final class FailingOutbox implements WorkflowOutbox {

        @Override
        public Mono<Boolean> offer(Supplier<PublishRequest> event, Mono<Void> check) {
            return Mono.error(new IllegalStateException(OF_STORE));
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
            return Mono.just(false);
        }
    }
}
