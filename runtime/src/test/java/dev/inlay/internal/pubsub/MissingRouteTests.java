package dev.inlay.internal.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.pubsub.PublishOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** The application lacks the route of a subscription at the first delivery, as the old version does in a deployment. */
class MissingRouteTests extends PubsubFixture {

    private final AtomicBoolean hasRoute = new AtomicBoolean();

    @Override
    public Mono<InvokeResponse> invokeRoute(InvokeRequest request) {
        return Mono.defer(
                () -> request.verb().equals("POST") && hasRoute.getAndSet(true) ? invoke(request) : Mono.empty());
    }

    @Test
    void anEventWithoutARouteIsDeliveredAgain() throws IOException {
        Files.writeString(folder.resolve("resiliency.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Resiliency
                metadata: {name: retries}
                spec:
                  policies:
                    retries:
                      once: {policy: constant, duration: 1ms, maxRetries: 1}
                  targets:
                    components:
                      pubsub: {inbound: {retry: once}}
                """);
        start("", SUBSCRIPTION);

        publish("orders", "tea", PublishOptions.DEFAULT);

        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(requests).singleElement().asString().contains("placed", "tea"));
    }
}
