package dev.inlay.internal.pubsub;

import org.jspecify.annotations.Nullable;

/**
 * A subscription and what waits for it.
 *
 * @param waiting the messages that the application has not handled; null if the broker cannot tell
 * @param deadLetters the messages in the dead letter topic; null if there is none, or if the broker cannot tell
 * @param hasCountFailed whether the count of the dead letters has failed or timed out
 */
public record SubscriptionStatus(
        Subscription subscription,
        @Nullable Long waiting,
        @Nullable Long deadLetters,
        boolean hasCountFailed) {

    public SubscriptionStatus(Subscription subscription, @Nullable Long waiting, @Nullable Long deadLetters) {
        this(subscription, waiting, deadLetters, false);
    }
}
