package dev.inlay.controlplane.sentry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.controlplane.sentry.StoredBundle.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileBundleStoreTests {

    private static final Map<Part, String> NAMES = Map.of(
            Part.ANCHORS, "ca.crt",
            Part.ISSUER, "issuer.crt",
            Part.ISSUER_KEY, "issuer.key",
            Part.NEXT_ISSUER, "next-issuer.crt");

    private static final StoredBundle BEFORE = StoredBundle.empty()
            .with(Part.ANCHORS, "the roots")
            .with(Part.ISSUER, "the issuer")
            .with(Part.ISSUER_KEY, "the key")
            .with(Part.NEXT_ISSUER, "the next issuer");

    private static final StoredBundle NEXT = StoredBundle.empty()
            .with(Part.ANCHORS, "other roots")
            .with(Part.ISSUER, "the next issuer")
            .with(Part.ISSUER_KEY, "another key");

    @TempDir
    Path folder;

    private FileBundleStore store() {
        return new FileBundleStore(folder, NAMES);
    }

    private FileBundleStore storeThatFailsAfter(int moves) {
        AtomicInteger left = new AtomicInteger(moves);
        return new FileBundleStore(folder, NAMES, (from, place) -> {
            if (left.getAndDecrement() <= 0) {
                throw new IOException("interrupted");
            }
            Files.move(from, place, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void anInterruptedWriteIsCompletedOrHasNoEffect(int moves) {
        assertThat(store().write(BEFORE)).isTrue();
        FileBundleStore interrupted = storeThatFailsAfter(moves);
        interrupted.read();

        assertThatThrownBy(() -> interrupted.write(NEXT)).isInstanceOf(RoleStartException.class);

        assertThat(store().read()).isEqualTo(moves == 0 ? BEFORE : NEXT);
        assertThat(folder.resolve("next-issuer.crt").toFile().exists()).isEqualTo(moves == 0);
    }

    @Test
    void aWriteAfterAChangeByAnotherProcessIsRejected() {
        FileBundleStore one = store();
        FileBundleStore other = store();
        one.read();
        other.read();

        assertThat(other.write(BEFORE)).isTrue();

        assertThat(one.write(NEXT)).isFalse();
        assertThat(one.read()).isEqualTo(BEFORE);
    }

    @Test
    void readingDoesNotChangeTheFolder() throws IOException {
        Files.writeString(folder.resolve("ca.crt"), "the roots\r\n");

        assertThat(store().read().parts()).isEqualTo(Map.of(Part.ANCHORS, "the roots\r\n"));

        assertThat(folder.toFile().list()).containsExactly("ca.crt");
    }
}
