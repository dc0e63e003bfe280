package dev.inlay.pubsub;

import dev.inlay.block.BlockContext;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.resiliency.Policy;
import dev.inlay.resiliency.ResiliencyPolicies.ComponentKind;

/** The policy for the deliveries of a subscription: that of its component, with the subscription's retries if it has any. */
record InboundPolicy(BlockContext context, Subscription subscription) {

    /** Asked for each delivery, because manifests can be reloaded. */
    Policy current() {
        Policy ofComponent = context.policies().forComponentInbound(subscription.pubsub(), ComponentKind.PUBSUB);
        int attempts = DeliverySettings.maxAttempts(subscription.metadata());
        if (attempts == 0) {
            return ofComponent;
        }
        Backoff backoff = DeliverySettings.of(1, 1, 1)
                .overriddenBy(subscription.metadata())
                .backoff();
        return ofComponent.withRetries(
                "topic[" + subscription.pubsub() + ", " + subscription.topic() + "]",
                attempts,
                backoff::after,
                context.time());
    }
}
