package dev.inlay.spring.internal.outbox;

import dev.inlay.internal.job.client.JobOutbox;
import dev.inlay.internal.pubsub.EventPreparation;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.internal.pubsub.TurnMessages;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.internal.workflow.typed.client.WorkflowOutbox;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.transaction.CallerTransaction;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * Takes the place of the outbox for a transaction that has none, and refuses what a rollback could not take back. Outside a
 * transaction, it stores nothing.
 */
public record NoOutbox(String cause, String cure) implements JobOutbox, WorkflowOutbox {

    public static final NoOutbox UNKNOWN_DATABASE = new NoOutbox(
            "that is not one of a SQL database that Inlay knows",
            "use a transaction manager that is a bean and has a DataSource or a ConnectionFactory");

    /** For an application without the bean of the outbox. */
    public static NoOutbox of(InlayProperties properties) {
        return properties.outbox().enabled()
                ? UNKNOWN_DATABASE
                : new NoOutbox("the outbox is disabled", "set inlay.outbox.enabled=true");
    }

    /** Fails in a transaction that may write. */
    private Mono<Void> refuse(String what, String wayOut) {
        return Mono.defer(CallerTransaction::isInAny)
                .flatMap(isOpen -> isOpen
                        ? Mono.error(CallerErrors.cannotJoinTransaction(what, cause, cure, wayOut))
                        : Mono.empty());
    }

    Mono<Void> publish(PublishRequest event, EventPreparation events, RawPublishClient broker) {
        return refuse("an event", "PublishOptions.immediately()")
                .then(TurnMessages.publish(event, events, broker::publish));
    }

    @Override
    public Mono<Boolean> offer(String topic, Supplier<PublishRequest> change) {
        return refuse("a change of a job", "JobClient.immediately()").then(TurnMessages.offer(change));
    }

    @Override
    public Mono<Boolean> offer(Supplier<PublishRequest> event, Mono<Void> check) {
        return refuse("a call of a workflow", "WorkflowClient.immediately()").thenReturn(false);
    }

    @Override
    public Mono<Boolean> mayHave(String instanceId) {
        return Mono.just(false);
    }
}
