package dev.inlay.testkit.binding;

import static dev.inlay.testkit.internal.component.Calls.await;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.RuntimeOptions;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.InputBinding;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import reactor.core.publisher.Mono;

/** An application behind a sidecar that always rejects one event of an input binding, which has a dead letter binding. */
final class ReceivingApplication implements AutoCloseable {

    static final String REJECTED = "{\"rejected\":true}";

    private static final String TYPE = "bindings.under-test";
    private static final String INPUT = "events";
    private static final String OUTPUT = "rejected";

    final Queue<String> accepted = new ConcurrentLinkedQueue<>();
    final Queue<String> deadLetters = new ConcurrentLinkedQueue<>();

    private final ManagedRuntime runtime;

    /** @param binding is initialized already, and stays open */
    ReceivingApplication(InputBinding binding) {
        ResourceSource source = ResourceSource.of("the kit");
        Map<String, String> fields = Map.of("direction", "input", "deadLetterBinding", OUTPUT);
        runtime = new RuntimeBuilder(RuntimeOptions.of("app").withHostAddress("127.0.0.1"))
                .factories(List.of(new Factory(new Borrowed(binding), new Collector(deadLetters))))
                .component(ComponentManifest.of(INPUT, TYPE, "v1", fields, source))
                .component(ComponentManifest.of(OUTPUT, TYPE, "v1", Map.of(), source))
                .build();
    }

    void start() {
        AppChannel channel = this::respond;
        await(runtime.start());
        await(runtime.serve(channel));
        await(runtime.startInbound(AppHealth.alwaysHealthy()));
    }

    private Mono<InvokeResponse> respond(InvokeRequest request) {
        if (!request.verb().equals("POST")) {
            return Mono.just(response(404));
        }
        return request.body().toBytes(1 << 20).map(body -> {
            String text = new String(body, UTF_8);
            if (text.equals(REJECTED)) {
                return response(500);
            }
            accepted.add(text);
            return response(200);
        });
    }

    private static InvokeResponse response(int status) {
        return new InvokeResponse(status, MessageHeaders.empty(), MessageBody.of(new byte[0]));
    }

    @Override
    public void close() {
        await(runtime.stop());
    }

    private record Factory(InputBinding input, OutputBinding output) implements ComponentFactory {

        @Override
        public String type() {
            return TYPE;
        }

        @Override
        public List<MetadataField> fields() {
            return List.of();
        }

        @Override
        public Component create(ComponentContext context) {
            return context.name().equals(INPUT) ? input : output;
        }
    }

    /** Keeps the runtime from initializing and closing the binding. */
    private record Borrowed(InputBinding binding) implements InputBinding {

        @Override
        public Mono<Void> read(Mono<Void> stop, Handler handler) {
            return binding.read(stop, handler);
        }
    }

    private record Collector(Queue<String> texts) implements OutputBinding {

        @Override
        public List<String> operations() {
            return List.of("create");
        }

        @Override
        public Mono<BindingResponse> invoke(BindingRequest request) {
            return Mono.fromRunnable(() -> texts.add(new String(request.data(), UTF_8)));
        }
    }
}
