package dev.inlay.testkit.binding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.PermanentFailure;
import dev.inlay.testkit.internal.component.Calls;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** What the kits of both directions share. */
final class BindingChecks {

    static final String WRONG_SECRET = "wr0ng-s3cret-of-the-kit";

    private BindingChecks() {}

    /** A rule that does not apply is no test, rather than a skipped one. */
    static Stream<DynamicTest> when(boolean applies, String name, Executable rule) {
        return applies ? Stream.of(DynamicTest.dynamicTest(name, rule)) : Stream.empty();
    }

    static <T> Stream<DynamicTest> with(@Nullable T subject, String name, ThrowingConsumer<T> rule) {
        return subject == null ? Stream.empty() : Stream.of(DynamicTest.dynamicTest(name, () -> rule.accept(subject)));
    }

    static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    static List<String> texts(List<byte[]> payloads) {
        return payloads.stream().map(payload -> new String(payload, UTF_8)).toList();
    }

    /** No data, text that needs care, a large payload, and bytes that are no text. */
    static List<byte[]> payloads(boolean withBinary, int largeSize) {
        List<byte[]> payloads = new ArrayList<>();
        Stream.of("", "null", "{\"a\": [1, \"b\"]}", "grüß 你好 🔑 100% '; --")
                .forEach(text -> payloads.add(bytes(text)));
        byte[] large = new byte[largeSize];
        Random random = new Random(1);
        for (int i = 0; i < large.length; i++) {
            large[i] = (byte) (withBinary ? random.nextInt() : '#' + random.nextInt(50));
        }
        payloads.add(large);
        if (withBinary) {
            Stream.of("00", "00ff0a22c3", "efbbbf7b7d", "eda0bd")
                    .forEach(hex -> payloads.add(HexFormat.of().parseHex(hex)));
        }
        return payloads;
    }

    /** Compares as buffers, so that a failure does not print a large payload. */
    static void assertSamePayloads(List<byte[]> actual, List<byte[]> expected) {
        assertThat(actual.stream().map(ByteBuffer::wrap).toList())
                .containsExactlyInAnyOrderElementsOf(
                        expected.stream().map(ByteBuffer::wrap).toList());
    }

    static void assertPermanent(Throwable failure) {
        assertThat(Stream.iterate(failure, cause -> cause != null, Throwable::getCause))
                .as("the causes of %s, of which one must be a permanent failure", failure)
                .anyMatch(cause -> cause instanceof PermanentFailure permanent && permanent.isPermanent());
    }

    static void assertKeepsSecret(Throwable failure) {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        assertThat(trace.toString()).doesNotContain(WRONG_SECRET);
        assertThat(failure.getMessage()).isNotBlank();
    }

    static void eventually(ThrowingRunnable assertion) {
        eventually(Duration.ofMillis(10), assertion);
    }

    /** Also repeats an assertion that throws an exception, as one that calls a server which is starting. */
    static void eventually(Duration interval, ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Calls.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(interval)
                .dontCatchUncaughtExceptions()
                .ignoreExceptions()
                .untilAsserted(assertion);
    }
}
