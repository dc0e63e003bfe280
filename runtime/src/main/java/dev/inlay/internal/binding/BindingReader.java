package dev.inlay.internal.binding;

import dev.inlay.binding.BindingComponent;
import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.InputBinding;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.ComponentSubscription;
import dev.inlay.internal.block.DeliveryOutcomes;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.contract.NotUnderstoodException;
import dev.inlay.internal.deadletter.KeptEvents;
import dev.inlay.internal.deadletter.UndeliverableException;
import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.internal.event.EventHeaders;
import dev.inlay.internal.resiliency.ResiliencyPolicies.ComponentKind;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.telemetry.FailureListener;
import dev.inlay.message.MessageHeaders;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Reads one binding, if it is an input binding and the application wants its events. */
record BindingReader(String name, BlockContext context, BindingReceivers receivers)
        implements ComponentSubscription.Subscriber<BindingComponent> {

    private static final Logger LOG = LoggerFactory.getLogger(BindingReader.class);

    @Override
    public ComponentHandle<BindingComponent> find() {
        ComponentHandle<BindingComponent> handle = context.components().find(BindingComponent.class, name);
        if (handle == null) {
            throw context.components().notFoundError(BindingComponent.class, name);
        }
        return handle;
    }

    /** Without anything to read it waits for the stop, since the next version of the component may differ. */
    @Override
    public Mono<Void> subscribe(ComponentContext component, BindingComponent binding, Mono<Void> stop) {
        if (!Directions.isInput(component, binding)) {
            return stop;
        }
        AtomicBoolean isStopping = new AtomicBoolean();
        return delivery(component, binding instanceof SequentialEvents, isStopping::get)
                .switchIfEmpty(Mono.fromRunnable(() -> LOG.info("app has not subscribed to binding {}.", name)))
                .takeUntilOther(stop)
                .map(delivery -> {
                    LOG.info("Starting to read the events of binding {}", name);
                    return ((InputBinding) binding).read(stop.doOnTerminate(() -> isStopping.set(true)), delivery);
                })
                .defaultIfEmpty(stop)
                .flatMap(reading -> reading);
    }

    /**
     * Empty if the application does not want the events.
     *
     * @param isSequential whether an event that fails holds up the later ones
     * @param isStopping whether the reading is ending, possibly together with the application
     */
    Mono<InputBinding.Handler> delivery(ComponentContext component, boolean isSequential, BooleanSupplier isStopping) {
        DeadLetterBinding deadLetters = DeadLetterBinding.of(component, receivers.outputs());
        if (deadLetters == null) {
            // Where other events can pass it, only a controller's response is known well enough to give an event up.
            boolean givesUpUnreadable = isSequential || receivers.routes() != null;
            String cure = isSequential
                    ? "; later events wait for it (cure: the field " + DeadLetterBinding.FIELD + " in the manifest)"
                    : "";
            return receivers
                    .find(component, givesUpUnreadable)
                    .map(receiver -> event -> deliver(receiver, event, cure)
                            .onErrorResume(UndeliverableException.class, refusal -> keep(event, refusal))
                            // After a failure, some bindings would give the event up.
                            .onErrorMap(
                                    NotUnderstoodException.class,
                                    waits -> new HandBackException(ErrorMessages.of(waits))));
        }
        // An application that is ending has not rejected the event.
        return receivers
                .find(component, false)
                .map(receiver -> event -> deliver(receiver, event, "")
                        .onErrorResume(
                                error -> error instanceof UndeliverableException
                                        || !(isStopping.getAsBoolean() || error instanceof HandBackException),
                                error -> deadLetters
                                        .add(event, error)
                                        .doOnSuccess(none -> countDeadLetter())
                                        .then(Mono.<byte[]>empty())));
    }

    /** It would fail in the same way again, and can hold up the later events. */
    private Mono<byte[]> keep(BindingEvent event, UndeliverableException refusal) {
        String reason = ErrorMessages.of(refusal);
        return new KeptEvents.Event(name, null, null, reason, event.metadata(), event.data())
                .keepIn(context.scheduler())
                .doOnSuccess(_ -> LOG.warn("An event of binding {} is kept as a failed trigger: {}", name, reason))
                .onErrorMap(error -> new HandBackException(reason + "; it cannot be kept: " + ErrorMessages.of(error)
                        + " (cure: the field " + DeadLetterBinding.FIELD + " in the manifest)"))
                .doOnError(
                        error -> LOG.error("An event of binding {} is not acknowledged: {}", name, error.getMessage()))
                .then(Mono.empty());
    }

    private void countDeadLetter() {
        FailureListener.of(context.telemetry()).deadLetterForwarded(name);
    }

    private Mono<byte[]> deliver(BindingReceivers.Receiver receiver, BindingEvent event, String cure) {
        return Mono.defer(() -> context.telemetry()
                        .observeInbound(
                                BindingBlock.INPUT,
                                name,
                                name,
                                headers(event),
                                headers -> context.policies()
                                        .forComponentInbound(name, ComponentKind.BINDING)
                                        .run(() -> attempt(receiver, event, headers), new DeliveryOutcomes<>(true))))
                .filter(response -> response.length > 0)
                .doOnError(
                        error -> !(error instanceof HandBackException || error instanceof NotUnderstoodException),
                        error -> LOG.warn(
                                "The application did not accept an event of binding {}: {}{}",
                                name,
                                ErrorMessages.of(error),
                                cure));
    }

    private Mono<byte[]> attempt(BindingReceivers.Receiver receiver, BindingEvent event, MessageHeaders headers) {
        return context.time()
                .track(
                        () -> "an event of the binding '" + name + "'",
                        Mono.defer(() -> receiver.receive(event, headers)));
    }

    /** Whoever sends to the external system chooses the names. */
    private static MessageHeaders headers(BindingEvent event) {
        MessageHeaders.Builder headers = MessageHeaders.builder();
        event.metadata().forEach((name, value) -> {
            if (!EventHeaders.isOfRuntime(name)) {
                headers.add(name, value);
            }
        });
        return headers.build();
    }

    @Override
    public void logInterruption(String reason) {
        LOG.warn("Reading from binding {} is interrupted: {}", name, reason);
    }
}
