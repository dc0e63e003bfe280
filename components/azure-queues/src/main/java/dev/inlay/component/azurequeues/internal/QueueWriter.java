package dev.inlay.component.azurequeues.internal;

import static dev.inlay.binding.BindingException.invalidRequest;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.azure.storage.queue.QueueAsyncClient;
import dev.inlay.azure.internal.AzureCalls;
import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.support.Durations;
import dev.inlay.internal.text.QuotedText;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import reactor.core.publisher.Mono;

/** Sends messages, and refuses those that the service would refuse or change. */
final class QueueWriter {

    static final Duration MAX_INVISIBLE = Duration.ofDays(7);

    private static final int MAX_BYTES = 64 * 1024;
    private static final Pattern NOT_XML = Pattern.compile("[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\ufffe\\uffff]");

    /** The SDK casts the seconds to an int. */
    private static final Duration FOREVER = Duration.ofSeconds(Integer.MAX_VALUE);

    private final AzureCalls<QueueAsyncClient> calls;
    private final boolean encodesBase64;
    private final Duration defaultTtl;
    private final Duration defaultDelay;

    QueueWriter(AzureCalls<QueueAsyncClient> calls, ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        this.calls = calls;
        encodesBase64 = metadata.flag("encodeBase64");
        defaultTtl = metadata.duration("ttl", FOREVER);
        defaultDelay = metadata.duration("initialVisibilityDelay", Duration.ZERO);
        check(defaultTtl, defaultDelay, InvalidComponentException::new);
    }

    private static void check(Duration ttl, Duration delay, Function<String, RuntimeException> failure) {
        if (ttl.toSeconds() < 1) {
            throw failure.apply("ttl is too short (expected: at least 1s)");
        }
        if (delay.isNegative() || delay.compareTo(MAX_INVISIBLE) > 0 || delay.toSeconds() >= ttl.toSeconds()) {
            throw failure.apply("initialVisibilityDelay is not valid (expected: at most 168h, and less than the ttl of "
                    + Durations.format(ttl) + ")");
        }
    }

    Mono<Void> send(BindingRequest request) {
        Map<String, String> metadata = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        metadata.putAll(request.metadata());
        Duration ttl = duration(metadata, "ttl", duration(metadata, "ttlInSeconds", defaultTtl));
        Duration delay = duration(metadata, "initialVisibilityDelay", defaultDelay);
        check(ttl, delay, BindingException::invalidRequest);
        String text = text(QuotedText.unquote(request.data()));
        // For Azure, -1 means no expiry.
        Duration bounded = ttl.compareTo(FOREVER) < 0 ? ttl : Duration.ofSeconds(-1);
        return calls.once(text.length(), client -> client.sendMessageWithResponse(text, delay, bounded))
                .then();
    }

    private String text(byte[] data) {
        long size = encodesBase64 ? (data.length + 2L) / 3 * 4 : data.length;
        if (size > MAX_BYTES) {
            throw invalidRequest("the message has " + size + " bytes" + (encodesBase64 ? " in base64" : "")
                    + " (expected: at most " + MAX_BYTES + "; store larger data in a blob, and send its name)");
        }
        if (encodesBase64) {
            return Base64.getEncoder().encodeToString(data);
        }
        String text = new String(data, UTF_8);
        if (!Arrays.equals(text.getBytes(UTF_8), data) || NOT_XML.matcher(text).find()) {
            throw invalidRequest(
                    "the message is not text that XML can hold (cure: set encodeBase64, and decodeBase64 for its readers)");
        }
        return text;
    }

    private static Duration duration(Map<String, String> metadata, String name, Duration defaultValue) {
        String text = metadata.getOrDefault(name, "");
        try {
            return text.isEmpty() ? defaultValue : Durations.parseOrSeconds(text);
        } catch (IllegalArgumentException e) {
            throw invalidRequest(name + " is not valid (expected: seconds, or a duration such as 5m)");
        }
    }
}
