package dev.inlay.internal.network.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.message.MessageBody;
import dev.inlay.peer.PeerException;
import io.grpc.Context;
import java.util.Collections;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A call on a reused stream behaves as one with a stream of its own. */
class StreamReuseTests extends StreamReuseFixture {

    @Test
    void oneStreamCarriesCallsOfEveryShapeInTurn() {
        startWithAnIdleStream();

        assertThat(onReusedStream(post("an order"))).isEqualTo("an order");
        assertThat(onReusedStream(post("x".repeat(ChunkSender.CHUNK)))).hasSize(ChunkSender.CHUNK);
        assertThat(onReusedStream(withoutBody("GET"))).isEmpty();
        script = request -> Mono.just(ok(MessageBody.stream(Flux.empty(), 5)));
        assertThat(onReusedStream(withoutBody("HEAD"))).isEmpty();
        script = request ->
                Mono.just(ok(MessageBody.stream(Flux.just("a", "", "b").map(UTF_8::encode))));
        assertThat(onReusedStream(post(""))).isEqualTo("ab");

        assertThat(caller.reusedStreams).hasValue(1);
    }

    @Test
    void metricsCountEachCallAsOneWithAStreamOfItsOwn() {
        startWithAnIdleStream();
        onReusedStream(post("2"));
        clock.advanceTimeBy(CalleeStream.MAX_AGE);
        awaitThat(() -> caller.closedStreams.get() == 1 && metrics.size() >= 6);

        assertThat(metrics).hasSize(6).allMatch(line -> line.contains("/CallLocalStream OK "));
        assertThat(metrics).allMatch(line -> Collections.frequency(metrics, line) == 3);
    }

    @Test
    void infrequentCallsOpenNoStream() {
        start();
        for (int i = 0; i < 3; i++) {
            echo("rare");
            clock.advanceTimeBy(CallerStreams.BUSY_INTERVAL);
        }

        assertThat(caller.reusedStreams).hasValue(0);
    }

    @Test
    void aCalleeThatKnowsOnlyDaprsProtocolGetsNothingElse() {
        startWithoutReuse();
        IntStream.range(0, 5).forEach(i -> echo("order " + i));

        assertThat(caller.reusedStreams).hasValue(0);
    }

    @Test
    void aRefusedStreamIsTriedAgainOnlyAfterABackoff() {
        // The offer is accepted and the method is not, as behind a proxy.
        startWithoutReuse(new CalleeStreams(time));
        echo("0");
        echo("1");
        awaitThat(() -> caller.closedStreams.get() == 1);
        echo("2");
        assertThat(caller.reusedStreams).hasValue(1);

        clock.advanceTimeBy(CallerStreams.BACKOFF);
        echo("3");
        echo("4");

        assertThat(caller.reusedStreams).hasValue(2);
    }

    @Test
    void eachCallHasTheIdentityOfTheCertificateAndPassesAccessControl() throws Exception {
        TestIdentity own = TestIdentity.create();
        TestIdentity web = TestIdentity.create("spiffe://public/ns/shops/web");
        calleeKeys = own.trusting(web);
        callerKeys = web.trusting(own);
        access = (identity, operation, verb) -> identity != null && !operation.contains("admin");
        startWithAnIdleStream();

        onReusedStream(post("").withHeader("dapr-caller-app-id", "admin"));
        PeerException denied =
                failureOf(caller.call(post("").withMethod("admin")).toFuture());

        assertThat(denied.httpStatus()).isEqualTo(403);
        assertThat(caller.ownStreams).hasValue(2);
        assertThat(executed)
                .singleElement()
                .satisfies(request ->
                        assertThat(request.headers().all("dapr-caller-app-id")).containsExactly("web"));
    }

    @Test
    void aCallWithADeadlineHasAStreamOfItsOwn() {
        startWithAnIdleStream();
        try (Context.CancellableContext limited = Context.current().withDeadlineAfter(1, TimeUnit.HOURS, caller.loop)) {
            limited.run(() -> echo("limited"));
        }

        assertThat(caller.ownStreams).hasValue(3);
    }
}
