package dev.inlay.internal.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.message.InvokeResponse;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.scheduler.Schedulers;
import reactor.netty.ByteBufFlux;
import reactor.netty.http.HttpProtocol;

class Http2UploadTests {

    private static final int SIZE = 1 << 20;

    private final ApiServerFixture api = new ApiServerFixture();

    @AfterEach
    void stop() {
        api.close();
    }

    @Test
    void uploads_complete_for_every_kind_of_demand() {
        Random random = new Random(1);
        api.application = request -> Mono.create(
                sink -> request.body().stream().subscribe(new OneByOneSubscriber(new Random(random.nextLong()), sink)));
        api.start();
        for (int i = 0; i < 30; i++) {
            String received = api.client()
                    .protocol(HttpProtocol.H2C)
                    .post()
                    .uri("/v1.0/invoke/x/method/upload")
                    .send(ByteBufFlux.fromInbound(
                            Flux.range(0, SIZE >> 14).map(part -> Unpooled.wrappedBuffer(new byte[1 << 14]))))
                    .responseContent()
                    .aggregate()
                    .asString()
                    .block(ApiServerFixture.LIMIT);
            assertThat(received).as("upload %s", i).isEqualTo(String.valueOf(SIZE));
        }
    }

    /** Requests one buffer at a time, immediately or later from another thread. Returns the number of bytes. */
    private static final class OneByOneSubscriber extends BaseSubscriber<ByteBuffer> {

        private final Random random;
        private final MonoSink<InvokeResponse> response;
        private int received;

        OneByOneSubscriber(Random random, MonoSink<InvokeResponse> response) {
            this.random = random;
            this.response = response;
        }

        @Override
        protected void hookOnSubscribe(Subscription subscription) {
            subscription.request(1);
        }

        @Override
        protected void hookOnNext(ByteBuffer piece) {
            received += piece.remaining();
            if (random.nextBoolean()) {
                request(1);
            } else {
                Schedulers.parallel().schedule(() -> request(1));
            }
        }

        @Override
        protected void hookOnComplete() {
            response.success(ApiServerFixture.text(String.valueOf(received)));
        }

        @Override
        protected void hookOnError(Throwable error) {
            response.error(error);
        }
    }
}
