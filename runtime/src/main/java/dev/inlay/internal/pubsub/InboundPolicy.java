package dev.inlay.internal.pubsub;

import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.internal.resiliency.Policy;
import dev.inlay.internal.resiliency.ResiliencyPolicies.ComponentKind;
import org.jspecify.annotations.Nullable;

/** The policy for the deliveries of a subscription: that of its component, with the subscription's retries if it has any. */
final class InboundPolicy {

    private final BlockContext context;
    private final Subscription subscription;

    private volatile @Nullable Derived latest;

    private record Derived(Policy ofComponent, Policy policy) {}

    InboundPolicy(BlockContext context, Subscription subscription) {
        this.context = context;
        this.subscription = subscription;
    }

    /** Asked for each delivery, because manifests can be reloaded. */
    Policy current() {
        Policy ofComponent = context.policies().forComponentInbound(subscription.pubsub(), ComponentKind.PUBSUB);
        Derived known = latest;
        if (known == null || !known.ofComponent().equals(ofComponent)) {
            known = new Derived(ofComponent, withOwnRetries(ofComponent));
            latest = known;
        }
        return known.policy();
    }

    private Policy withOwnRetries(Policy ofComponent) {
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
