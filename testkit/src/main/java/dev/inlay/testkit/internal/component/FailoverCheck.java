package dev.inlay.testkit.internal.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.Component;
import dev.inlay.testkit.component.Failover;
import reactor.core.publisher.Mono;

/** What the kits of stores and brokers expect of a component during a {@link Failover}. */
public final class FailoverCheck {

    private FailoverCheck() {}

    /**
     * Executes the failover, and returns when the component has recovered.
     *
     * @param write writes on each subscription
     */
    public static void run(Failover failover, Component component, Mono<Void> write) throws Exception {
        failover.demote();
        try {
            await("the component to be unhealthy")
                    .atMost(Calls.TIMEOUT)
                    .untilAsserted(() -> assertThat(catchThrowable(() -> Calls.await(component.ping())))
                            .as("the failure of a ping of a read-only server")
                            .isNotNull());
            Calls.failureOf(write);
        } finally {
            failover.promote();
        }
        // Without a ping before: a component must recover even if nobody checks its health.
        awaitSuccess("a write", write);
        awaitSuccess("a ping", Mono.defer(component::ping));
    }

    private static void awaitSuccess(String what, Mono<Void> call) {
        await(what + " to succeed after the failover")
                .atMost(Calls.TIMEOUT)
                .ignoreExceptions()
                .until(() -> {
                    Calls.await(call);
                    return true;
                });
    }
}
