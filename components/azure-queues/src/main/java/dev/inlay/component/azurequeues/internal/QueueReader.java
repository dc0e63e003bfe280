package dev.inlay.component.azurequeues.internal;

import com.azure.storage.queue.QueueAsyncClient;
import com.azure.storage.queue.models.QueueMessageItem;
import dev.inlay.azure.internal.AzureCalls;
import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.InputBinding;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.text.PaddedBase64;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Delivers one message at a time, and hides it from other readers for as long as its handler runs. */
final class QueueReader {

    private static final Logger LOG = LoggerFactory.getLogger(QueueReader.class);

    private final AzureCalls<QueueAsyncClient> calls;
    private final String displayName;
    private final TimeSource time;
    private final boolean decodesBase64;
    private final Duration visibility;
    private final Duration polling;

    QueueReader(AzureCalls<QueueAsyncClient> calls, ComponentContext context) {
        this.calls = calls;
        displayName = context.displayName();
        time = context.time();
        decodesBase64 = context.metadata().flag("decodeBase64");
        visibility = Duration.ofSeconds(context.metadata()
                .duration("visibilityTimeout", Duration.ofSeconds(30))
                .toSeconds());
        polling = context.metadata().duration("pollingInterval", Duration.ofSeconds(10));
        if (visibility.toSeconds() < 1 || visibility.compareTo(QueueWriter.MAX_INVISIBLE) > 0) {
            throw new InvalidComponentException("visibilityTimeout is not valid (expected: 1s to 168h)");
        }
        if (polling.compareTo(Duration.ofMillis(100)) < 0) {
            throw new InvalidComponentException("pollingInterval is too short (expected: at least 100ms)");
        }
    }

    Mono<Void> read(Mono<Void> stop, InputBinding.Handler handler) {
        return Mono.defer(() -> {
            AtomicBoolean isStopped = new AtomicBoolean();
            Sinks.Empty<Void> stopped = Sinks.empty();
            Mono<Void> watch = stop.doOnSuccess(done -> {
                        isStopped.set(true);
                        stopped.tryEmitEmpty();
                    })
                    .then(Mono.never());
            Mono<Void> loop = calls.repeatable(
                            0,
                            client -> client.receiveMessages(1, visibility)
                                    .byPage()
                                    .take(1)
                                    .next())
                    .flatMap(page -> page.getValue().isEmpty()
                            ? Mono.delay(polling, time.scheduler())
                                    .takeUntilOther(stopped.asMono())
                                    .then()
                            : deliver(page.getValue().get(0), handler))
                    .repeat(() -> !isStopped.get())
                    .then();
            return Mono.firstWithSignal(watch, loop);
        });
    }

    /** A message that is not deleted comes again after the visibility timeout. */
    private Mono<Void> deliver(QueueMessageItem message, InputBinding.Handler handler) {
        String id = message.getMessageId();
        byte[] text =
                message.getBody() == null ? new byte[0] : message.getBody().toBytes();
        byte[] data = decodesBase64 ? PaddedBase64.decode(text) : text;
        if (data == null) {
            LOG.warn(
                    "{}: message {} is not base64, and stays in the queue until it expires (cure: turn decodeBase64 off, or encode what is sent)",
                    displayName,
                    id);
            return Mono.empty();
        }
        AtomicReference<String> receipt = new AtomicReference<>(message.getPopReceipt());
        Sinks.Empty<Void> handled = Sinks.empty();
        Mono<Boolean> handling = Mono.defer(() -> handler.handle(new BindingEvent(data, metadata(message))))
                .thenReturn(true)
                .onErrorReturn(false)
                .doOnNext(outcome -> handled.tryEmitEmpty());
        // An extension in progress is awaited, because only its receipt can delete the message.
        Mono<Boolean> extending = Flux.interval(visibility.dividedBy(3), time.scheduler())
                .onBackpressureDrop()
                .takeUntilOther(handled.asMono())
                .concatMap(tick -> extend(id, receipt), 0)
                .then(Mono.just(true));
        return Mono.zip(extending, handling)
                .filter(both -> both.getT2())
                .flatMap(both -> calls.repeatable(0, client -> client.deleteMessage(id, receipt.get())))
                .onErrorResume(error -> warn("was handled but not deleted", id, error));
    }

    private Mono<Void> extend(String id, AtomicReference<String> receipt) {
        return calls.once(0, client -> client.updateMessage(id, receipt.get(), null, visibility))
                .doOnNext(updated -> receipt.set(updated.getPopReceipt()))
                .then()
                .onErrorResume(error -> warn("could not be kept invisible", id, error));
    }

    private Mono<Void> warn(String problem, String id, Throwable error) {
        LOG.warn(
                "{}: message {} {}, and may be delivered again: {}", displayName, id, problem, ErrorMessages.of(error));
        return Mono.empty();
    }

    private static Map<String, String> metadata(QueueMessageItem message) {
        return Map.of(
                "messageID",
                message.getMessageId(),
                "popReceipt",
                message.getPopReceipt(),
                "dequeueCount",
                Long.toString(message.getDequeueCount()),
                "insertionTime",
                message.getInsertionTime().toInstant().toString(),
                "expirationTime",
                message.getExpirationTime().toInstant().toString(),
                "nextVisibleTime",
                message.getTimeNextVisible().toInstant().toString());
    }
}
