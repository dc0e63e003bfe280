package dev.inlay.formats.clinic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.encryption.AesKey;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.TaskState;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.workflow.BlockingWorkflowClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The clinic gets a key, loses it and changes it, in the stores of a subclass. */
@ExtendWith(OutputCaptureExtension.class)
public abstract class EncryptionKit {

    /** The fixture of the clinic is encrypted with it. */
    public static final String KEY = "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";

    private static final String NEXT_KEY = "f0e0d0c0b0a090807060504030201000";

    /**
     * New and empty stores.
     *
     * @param arguments with which the application finds them
     */
    public record Stores(List<String> arguments, int replicas, Dump dump) {}

    /** Reads all that the stores have. */
    public interface Dump {
        void searchWith(Payloads payloads) throws Exception;
    }

    protected abstract Stores create(Path home) throws Exception;

    @Test
    void a_dump_has_no_payload_and_the_next_key_reads_all_of_them(@TempDir Path home, CapturedOutput log)
            throws Exception {
        Stores stores = create(home);

        assertThat(dumpAfterWork(home, stores, "--inlay.encryption.key=" + KEY)).isEmpty();

        try (RunningClinic rotated = start(
                home, stores, 1, true, "--inlay.encryption.key=" + NEXT_KEY, "--inlay.encryption.other-keys=" + KEY)) {
            rotated.assertAllPayloadsAreWhole();
        }
        assertThat(log).doesNotContain(KEY, NEXT_KEY);
    }

    /** Also shows that the search of a dump finds each payload. */
    @Test
    void the_first_key_leaves_plain_data_readable(@TempDir Path home) throws Exception {
        Stores stores = create(home);

        assertThat(dumpAfterWork(home, stores)).containsExactlyInAnyOrderElementsOf(RunningClinic.PLACES);

        try (RunningClinic encrypting = start(home, stores, 1, true, "--inlay.encryption.key=" + KEY)) {
            encrypting.assertAllPayloadsAreWhole();
        }
    }

    @Test
    void an_instance_without_the_key_refuses_and_keeps_everything(@TempDir Path home, CapturedOutput log)
            throws Exception {
        Stores stores = create(home);
        dumpAfterWork(home, stores, "--inlay.encryption.key=" + KEY);

        String fingerprint = AesKey.of(KEY).fingerprint();
        for (String mistake : List.of("--inlay.encryption.events=true", "--inlay.encryption.key=" + NEXT_KEY)) {
            assertThatThrownBy(() -> start(home, stores, 1, true, mistake))
                    .hasStackTraceContaining("inlay.encryption.lost-keys=" + fingerprint);
        }

        // Behaves like an instance that was already running when the others got the key.
        try (RunningClinic keyless = start(home, stores, 1, true, "--inlay.encryption.lost-keys=" + fingerprint)) {
            Stream.<Runnable>of(
                            () -> keyless.bean(BlockingStateClient.class).get("chart", String.class),
                            () -> keyless.patient().diagnosis(),
                            () -> keyless.bean(BlockingJobClient.class).get("recall"),
                            () -> keyless.bean(BlockingWorkflowClient.class).get("ann"))
                    .forEach(read -> assertThatThrownBy(read::run)
                            .hasMessageContainingAll("inlay-key-", "inlay.encryption.key"));
            RunningClinic.eventually(() -> assertThat(log)
                    .contains("Events of topic arrivals in pubsub wait")
                    .containsPattern("take.*cannot be decrypted"));
            assertThat(keyless.received()).isEmpty();
            assertThat(keyless.tasks(TaskState.FAILED, "")).hasSize(1);
        }

        // The first step of a rotation, and the way back to plain data.
        try (RunningClinic reading = start(home, stores, 1, true, "--inlay.encryption.other-keys=" + KEY)) {
            reading.assertAllPayloadsAreWhole();
        }
    }

    private static Set<String> dumpAfterWork(Path home, Stores stores, String... keys) throws Exception {
        Payloads payloads = new Payloads();
        try (RunningClinic clinic = start(home, stores, stores.replicas(), false, keys)) {
            clinic.leavePayloads().forEach(row -> row.values().forEach(payloads::search));
            stores.dump().searchWith(payloads);
        }
        return payloads.places();
    }

    private static RunningClinic start(Path home, Stores stores, int replicas, boolean isOpen, String... keys) {
        return new RunningClinic(
                home,
                replicas,
                isOpen,
                Stream.concat(stores.arguments().stream(), Stream.of(keys)).toList());
    }
}
