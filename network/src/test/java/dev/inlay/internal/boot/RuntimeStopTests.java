package dev.inlay.internal.boot;

import dev.inlay.RuntimeOptions;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

class RuntimeStopTests {

    /** Shorter than the default quiet period of Netty's event loops, which is two seconds. */
    private static final Duration AT_ONCE = Duration.ofMillis(1900);

    @Test
    void stopsImmediatelyWithoutActiveCalls() {
        ManagedRuntime runtime =
                new RuntimeBuilder(RuntimeOptions.of("stopping").withHostAddress("127.0.0.1")).build();
        runtime.start()
                .then(runtime.serve(request -> Mono.<InvokeResponse>never()))
                .block(Duration.ofSeconds(30));

        StepVerifier.create(runtime.stop()).expectComplete().verify(AT_ONCE);
    }

    /** A kept-alive connection to the API of a draining sidecar can send one more request. */
    @Test
    void theApplicationCanBeCalledUntilTheRuntimeStops() {
        Duration limit = Duration.ofSeconds(30);
        ManagedRuntime runtime =
                new RuntimeBuilder(RuntimeOptions.of("draining").withHostAddress("127.0.0.1")).build();
        runtime.start()
                .then(runtime.serve(
                        request -> Mono.just(new InvokeResponse(204, MessageHeaders.empty(), MessageBody.empty()))))
                .then(Mono.defer(runtime::stopServing))
                .block(limit);

        StepVerifier.create(runtime.client(InvokeClient.class)
                        .exchange(new InvokeRequest("draining", "GET", "last"))
                        .map(InvokeResponse::status))
                .expectNext(204)
                .expectComplete()
                .verify(limit);
        runtime.stop().block(limit);
    }
}
