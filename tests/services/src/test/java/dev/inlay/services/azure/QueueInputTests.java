package dev.inlay.services.azure;

import static dev.inlay.testkit.internal.component.Calls.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.azure.storage.queue.QueueClient;
import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.InputBinding;
import dev.inlay.testkit.binding.InputBindingKit;
import dev.inlay.testkit.component.TestManifest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

class QueueInputTests extends InputBindingKit {

    private final Azurite server = Azurite.shared();
    private final String name = server.newName();
    private final QueueClient queue = server.queueClient(name);

    @Override
    protected InputBinding createBinding() {
        return TestManifest.of("bindings.azure.storagequeues")
                .with(server.queue(name))
                .with(Map.of("decodeBase64", "true", "visibilityTimeout", "2s"))
                .create(InputBinding.class);
    }

    @Override
    protected void send(byte[] payload) {
        queue.sendMessage(Base64.getEncoder().encodeToString(payload));
    }

    @Override
    protected int largePayloadBytes() {
        return 48 * 1024;
    }

    @Test
    void a_message_stays_invisible_while_its_handler_outlasts_the_timeout_and_is_then_deleted() {
        send("slow".getBytes(UTF_8));
        List<BindingEvent> events = new CopyOnWriteArrayList<>();
        Sinks.Empty<Void> stop = Sinks.empty();
        InputBinding.Handler slow = event -> {
            events.add(event);
            return Mono.delay(Duration.ofSeconds(3), Schedulers.parallel())
                    .doOnNext(tick -> stop.tryEmitEmpty())
                    .then(Mono.empty());
        };

        await(Mono.when(binding().read(stop.asMono(), slow), binding().read(stop.asMono(), slow)));

        assertThat(events)
                .singleElement()
                .satisfies(event -> assertThat(event.metadata())
                        .containsEntry("dequeueCount", "1")
                        .containsOnlyKeys(
                                "messageID",
                                "popReceipt",
                                "dequeueCount",
                                "insertionTime",
                                "expirationTime",
                                "nextVisibleTime"));
        assertThat(queue.getProperties().getApproximateMessagesCountLong()).isZero();
    }

    @Test
    void a_message_keeps_its_text_when_its_slow_handler_fails_and_one_that_is_not_base64_stays() {
        queue.sendMessage("not base64!");
        send("slow".getBytes(UTF_8));
        List<String> texts = new CopyOnWriteArrayList<>();
        Sinks.Empty<Void> stop = Sinks.empty();

        await(binding().read(stop.asMono(), event -> {
            texts.add(new String(event.data(), UTF_8));
            return texts.size() == 1
                    ? Mono.delay(Duration.ofSeconds(1), Schedulers.parallel())
                            .then(Mono.error(new IllegalStateException("on purpose")))
                    : Mono.fromRunnable(stop::tryEmitEmpty);
        }));

        assertThat(texts).containsExactly("slow", "slow");
        assertThat(queue.getProperties().getApproximateMessagesCountLong()).isOne();
    }
}
