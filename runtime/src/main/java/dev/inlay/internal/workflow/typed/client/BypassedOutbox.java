package dev.inlay.internal.workflow.typed.client;

import dev.inlay.pubsub.PublishRequest;
import java.sql.Connection;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** Stores nothing. The calls still wait for what was committed before them. */
record BypassedOutbox(WorkflowOutbox outbox) implements WorkflowOutbox {

    @Override
    public Mono<Boolean> offer(Supplier<PublishRequest> event, Mono<Void> check) {
        return Mono.just(false);
    }

    @Override
    public WorkflowOutbox withConnection(Connection connection) {
        return outbox.withConnection(connection);
    }

    @Override
    public Mono<Boolean> mayHave(String instanceId) {
        return outbox.mayHave(instanceId);
    }

    @Override
    public Mono<Boolean> mayHaveAtOnce(String instanceId) {
        return outbox.mayHaveAtOnce(instanceId);
    }
}
