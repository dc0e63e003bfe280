package dev.inlay.internal.network.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.peer.PeerException;
import dev.inlay.protocol.internal.peer.InternalInvokeRequestStream;
import dev.inlay.protocol.internal.peer.InternalInvokeResponseStream;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class StreamingCallTests {

    private final RecordingCall call = new RecordingCall();

    @Test
    void theBodyIsNotSentBeforeTheFirstFrameEvenIfTheConnectionIsReady() {
        call.readyWhileSendingTheFirstFrame = true;
        exchange(Flux.just(bytes(1), bytes(2))).subscribe();

        assertThat(call.sent)
                .extracting(InternalInvokeRequestStream::hasRequest)
                .containsExactly(true, false, false);
        assertThat(call.sent.subList(1, 3))
                .extracting(frame -> frame.getPayload().getSeq())
                .containsExactly(0L, 1L);
        assertThat(call.halfClosed).isTrue();
    }

    @Test
    void theBodyIsNotReadIfTheCallEndsDuringItsFirstFrame() {
        AtomicBoolean isRead = new AtomicBoolean();
        call.closesWhileSendingTheFirstFrame = true;
        exchange(Flux.just(bytes(1)).doOnSubscribe(subscription -> isRead.set(true)))
                .onErrorComplete(PeerException.class)
                .subscribe();

        assertThat(isRead).isFalse();
    }

    private Mono<InvokeResponse> exchange(Flux<ByteBuffer> body) {
        InvokeRequest request = new InvokeRequest("orders", "POST", "neworder").withBody(MessageBody.stream(body));
        return Mono.create(sink -> new StreamingCall(call, request, JsonCodec.standard(), sink).start());
    }

    private static ByteBuffer bytes(int content) {
        return ByteBuffer.wrap(new byte[] {(byte) content});
    }

    /**
     * Records the sent messages, and can simulate that gRPC's event loop signals readiness or the end of the call while
     * the first frame is being sent.
     */
    private static final class RecordingCall
            extends ClientCall<InternalInvokeRequestStream, InternalInvokeResponseStream> {

        private final List<InternalInvokeRequestStream> sent = new ArrayList<>();
        private boolean readyWhileSendingTheFirstFrame;
        private boolean closesWhileSendingTheFirstFrame;
        private boolean halfClosed;
        private @Nullable Listener<InternalInvokeResponseStream> listener;

        @Override
        public void start(Listener<InternalInvokeResponseStream> responses, Metadata headers) {
            listener = responses;
        }

        @Override
        public void sendMessage(InternalInvokeRequestStream message) {
            Listener<InternalInvokeResponseStream> started = listener;
            if (started != null && sent.isEmpty() && readyWhileSendingTheFirstFrame) {
                readyWhileSendingTheFirstFrame = false;
                started.onReady();
            }
            if (started != null && closesWhileSendingTheFirstFrame) {
                started.onClose(Status.UNAVAILABLE, new Metadata());
            }
            sent.add(message);
        }

        @Override
        public void halfClose() {
            halfClosed = true;
        }

        @Override
        public void request(int numMessages) {}

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {}
    }
}
