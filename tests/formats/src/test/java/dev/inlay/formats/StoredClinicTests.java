package dev.inlay.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.formats.clinic.EncryptionKit;
import dev.inlay.formats.clinic.RunningClinic;
import dev.inlay.spring.InlayRuntimeCustomizer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StoredClinicTests {

    @Test
    void all_encrypted_work_opens_with_its_key(@TempDir Path home) throws Exception {
        Path events =
                LoadedStore.sqlite("after-b3e8a4e5/clinic-events.sql", Files.createDirectory(home.resolve("events")));
        List<String> arguments = List.of(
                BakeryStores.h2("after-b3e8a4e5/clinic-h2.sql"),
                "--inlay.state.path=" + LoadedStore.sqlite("after-b3e8a4e5/clinic.sql", home),
                "--inlay.components.pubsub.type=pubsub.sqlite",
                "--inlay.components.pubsub.metadata.connectionString=" + events,
                "--inlay.encryption.key=" + EncryptionKit.KEY);
        InlayRuntimeCustomizer clock = runtime -> runtime.time(StoppedClock.runningFrom("2027-01-09T15:15:00Z"));

        try (RunningClinic clinic = new RunningClinic(home, 1, true, arguments, clock)) {
            clinic.assertAllPayloadsAreWhole();
            RunningClinic.eventually(() -> assertThat(clinic.received()).contains("room 7"));
        }
    }
}
