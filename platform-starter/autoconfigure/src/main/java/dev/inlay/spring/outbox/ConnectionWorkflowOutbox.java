package dev.inlay.spring.outbox;

import dev.inlay.pubsub.PublishRequest;
import dev.inlay.workflow.internal.typed.client.WorkflowOutbox;
import java.sql.Connection;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * Stores starts and signals in the transaction of a given connection. It remembers no start: nothing reports a rollback, after which a
 * later signal would bring the start back.
 */
record ConnectionWorkflowOutbox(WorkflowOutbox outbox, CallerConnection given) implements WorkflowOutbox {

    @Override
    public Mono<Boolean> offer(Supplier<PublishRequest> event, Mono<Void> check) {
        return given.use(outbox.offer(event, check));
    }

    @Override
    public Mono<Boolean> isInTransaction() {
        return Mono.just(true);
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
