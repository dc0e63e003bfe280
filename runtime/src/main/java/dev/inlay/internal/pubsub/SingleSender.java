package dev.inlay.internal.pubsub;

import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.DeliveryOutcomes;
import dev.inlay.internal.time.Handoff;
import dev.inlay.message.MessageHeaders;
import reactor.core.publisher.Mono;

/** Sends each event with a call of its own. */
record SingleSender(BlockContext context, EventReceiver receiver, InboundPolicy policy) implements EventSender {

    @Override
    public Mono<DeliveryStatus> send(ReceivedEvent event) {
        return policy.current()
                .run(
                        () -> context.telemetry()
                                .observeInbound(
                                        PubsubBlock.DELIVERY,
                                        event.pubsub(),
                                        event.message().topic(),
                                        event.event().trace(),
                                        trace -> deliver(event, trace)),
                        new DeliveryOutcomes<>(true));
    }

    /** The application may finish an event on any of its threads, where the broker would start the next one. */
    private Mono<DeliveryStatus> deliver(ReceivedEvent event, MessageHeaders trace) {
        Mono<DeliveryStatus> delivery = context.time()
                .track(() -> "an event of the topic '" + event.message().topic() + "'", receiver.deliver(event, trace));
        return Handoff.fromIo(delivery, context.time().detachedScheduler());
    }
}
