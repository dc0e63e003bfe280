package dev.inlay.internal.block;

import dev.inlay.internal.app.AppStatusException;
import dev.inlay.internal.contract.NotUnderstoodException;
import dev.inlay.internal.deadletter.UndeliverableException;
import dev.inlay.internal.delivery.DeliverySlot;
import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.internal.resiliency.Outcomes;
import dev.inlay.resiliency.StatusCode;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Tells resiliency policies which status a failed delivery had, and how it waits for its retries. For one delivery. */
public final class DeliveryOutcomes<T> implements Outcomes<T> {

    /** For so long the pauses of an event keep its slot, so that an outage does not use up the attempts of a whole backlog at once. */
    private static final Duration HOLD = Duration.ofSeconds(2);

    private final boolean releasesSlot;
    private Duration holdLeft = HOLD;

    /** @param releasesSlot whether the delivery runs in the context of one event's handler */
    public DeliveryOutcomes(boolean releasesSlot) {
        this.releasesSlot = releasesSlot;
    }

    @Override
    public Mono<Long> pause(Duration delay, TimeSource time) {
        if (!releasesSlot) {
            return time.pause(delay);
        }
        Duration held = delay.compareTo(holdLeft) < 0 ? delay : holdLeft;
        holdLeft = holdLeft.minus(held);
        if (held.equals(delay)) {
            return time.pause(delay);
        }
        return Mono.deferContextual(view -> {
            DeliverySlot slot = view.hasKey(DeliverySlot.class) ? view.get(DeliverySlot.class) : DeliverySlot.NONE;
            return time.pause(held).then(slot.releasedDuring(Mono.defer(() -> time.pause(delay.minus(held)))));
        });
    }

    @Override
    public @Nullable StatusCode statusOf(Throwable error) {
        if (error instanceof RejectedEventException rejected) {
            return rejected.status() == 0 ? null : StatusCode.http(rejected.status());
        }
        return error instanceof AppStatusException status ? StatusCode.grpc(status.code()) : null;
    }

    @Override
    public boolean isRetryable(Throwable error) {
        return !(error instanceof HandBackException
                || error instanceof UndeliverableException
                || error instanceof NotUnderstoodException);
    }
}
