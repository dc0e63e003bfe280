package dev.inlay.component.pluggable.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.google.protobuf.ByteString;
import dev.inlay.binding.BindingRequest;
import dev.inlay.protocol.components.v1.InputBindingGrpc;
import dev.inlay.protocol.components.v1.InputBindingInitRequest;
import dev.inlay.protocol.components.v1.InputBindingInitResponse;
import dev.inlay.protocol.components.v1.InvokeRequest;
import dev.inlay.protocol.components.v1.InvokeResponse;
import dev.inlay.protocol.components.v1.ListOperationsRequest;
import dev.inlay.protocol.components.v1.ListOperationsResponse;
import dev.inlay.protocol.components.v1.OutputBindingGrpc;
import dev.inlay.protocol.components.v1.OutputBindingInitRequest;
import dev.inlay.protocol.components.v1.OutputBindingInitResponse;
import dev.inlay.protocol.components.v1.PingRequest;
import dev.inlay.protocol.components.v1.PingResponse;
import dev.inlay.protocol.components.v1.ReadRequest;
import dev.inlay.protocol.components.v1.ReadResponse;
import dev.inlay.testkit.internal.component.Calls;
import io.grpc.BindableService;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

class PluggableBindingTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final BlockingQueue<StreamObserver<ReadResponse>> streams = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> acknowledgements = new LinkedBlockingQueue<>();
    private final List<Runnable> closers = new ArrayList<>();

    @TempDir
    Path folder;

    private PluggableBinding create(BindableService... services) {
        ComponentProcess process = ComponentProcess.start(folder, "acme", services);
        PluggableBinding binding =
                ComponentProcess.manifest(folder, "bindings.acme").create(PluggableBinding.class);
        closers.add(() -> Calls.await(binding.close()));
        closers.add(process::close);
        return binding;
    }

    @AfterEach
    void close() {
        closers.forEach(Runnable::run);
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(LIMIT.toSeconds(), TimeUnit.SECONDS));
    }

    private static <T> void respond(StreamObserver<T> caller, T response) {
        caller.onNext(response);
        caller.onCompleted();
    }

    private static ReadResponse event(String id) {
        return ReadResponse.newBuilder()
                .setMessageId(id)
                .setData(ByteString.copyFromUtf8(id))
                .build();
    }

    @Test
    void aProcessMayServeOutputAlone() {
        PluggableBinding binding = create(new Output());
        Calls.await(binding.init());

        assertThat(binding.isReadable()).isFalse();
        assertThat(binding.operations()).containsExactly("echo");
        assertThat(binding.invoke(new BindingRequest("echo", new byte[] {1}, Map.of("a", "b")))
                        .block(LIMIT))
                .satisfies(response -> {
                    assertThat(response.data()).containsExactly(1);
                    assertThat(response.metadata()).containsExactly(entry("a", "b"));
                });
    }

    @Test
    void aProcessWithoutBindingsIsRefused() {
        assertThat(Calls.failureOf(create(new SecretService(Map.of())).init())).hasMessageContaining("does not serve");
    }

    @Test
    void eventsAreAcknowledgedAndAStopFinishesThoseInProgress() throws Exception {
        PluggableBinding binding = create(new Input());
        Calls.await(binding.init().then(binding.ping()));
        Sinks.Empty<Void> stop = Sinks.empty();
        Sinks.One<byte[]> slow = Sinks.one();
        CompletableFuture<Void> reading = binding.read(
                        stop.asMono(),
                        event -> new String(event.data(), UTF_8).equals("slow")
                                ? slow.asMono()
                                : Mono.error(new IOException("no")))
                .toFuture();
        StreamObserver<ReadResponse> events = next(streams);

        events.onNext(event("slow"));
        events.onNext(event("bad"));
        assertThat(next(acknowledgements)).isEqualTo("bad: no");
        stop.tryEmitEmpty();
        events.onNext(event("late"));
        assertThat(next(acknowledgements)).isEqualTo("late: input binding is closed");
        assertThat(reading).isNotDone();
        slow.tryEmitValue("done".getBytes(UTF_8));

        assertThat(next(acknowledgements)).isEqualTo("slow: done");
        assertThat(reading).succeedsWithin(LIMIT);
        assertThat(binding.operations()).isEmpty();
    }

    private static final class Output extends OutputBindingGrpc.OutputBindingImplBase {

        @Override
        public void init(OutputBindingInitRequest request, StreamObserver<OutputBindingInitResponse> caller) {
            respond(caller, OutputBindingInitResponse.getDefaultInstance());
        }

        @Override
        public void listOperations(ListOperationsRequest request, StreamObserver<ListOperationsResponse> caller) {
            respond(
                    caller,
                    ListOperationsResponse.newBuilder().addOperations("echo").build());
        }

        @Override
        public void invoke(InvokeRequest request, StreamObserver<InvokeResponse> caller) {
            respond(
                    caller,
                    InvokeResponse.newBuilder()
                            .setData(request.getData())
                            .putAllMetadata(request.getMetadataMap())
                            .build());
        }
    }

    private final class Input extends InputBindingGrpc.InputBindingImplBase {

        @Override
        public void init(InputBindingInitRequest request, StreamObserver<InputBindingInitResponse> caller) {
            respond(caller, InputBindingInitResponse.getDefaultInstance());
        }

        @Override
        public void ping(PingRequest request, StreamObserver<PingResponse> caller) {
            respond(caller, PingResponse.getDefaultInstance());
        }

        @Override
        public StreamObserver<ReadRequest> read(StreamObserver<ReadResponse> events) {
            streams.add(events);
            return new StreamObserver<>() {
                @Override
                public void onNext(ReadRequest ack) {
                    acknowledgements.add(
                            ack.getMessageId() + ": " + ack.getResponseError().getMessage()
                                    + ack.getResponseData().toStringUtf8());
                }

                @Override
                public void onError(Throwable cancelled) {}

                @Override
                public void onCompleted() {}
            };
        }
    }
}
