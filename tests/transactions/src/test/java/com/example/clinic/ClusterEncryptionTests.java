package com.example.clinic;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.runs.Server;
import dev.inlay.formats.clinic.EncryptionKit;
import dev.inlay.formats.clinic.RunningClinic;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three replicas that form a cluster in their database, with no property but the key. */
@Tag("slow")
abstract class ClusterEncryptionTests extends EncryptionKit {

    private final Server server;

    ClusterEncryptionTests(Server server) {
        this.server = server;
    }

    @Override
    protected Stores create(Path home) {
        String url = server.newDatabase();
        return new Stores(List.of("--spring.datasource.url=" + url), 3, payloads -> payloads.searchDatabase(url));
    }

    /** A task has one attempt, so it would be lost to a replica that counted the missing key as a failure. */
    @Test
    void replicas_with_differing_keys_lose_nothing(@TempDir Path home) {
        String database = "--spring.datasource.url=" + server.newDatabase();
        List<String> tasks = IntStream.range(0, 30).mapToObj(i -> "task " + i).toList();
        List<String> events = IntStream.range(0, 30).mapToObj(i -> "event " + i).toList();
        RunningClinic keyless = new RunningClinic(home, 1, true, List.of(database));
        try (RunningClinic encrypting =
                new RunningClinic(home, 1, true, List.of(database, "--inlay.encryption.key=" + KEY))) {
            try (keyless) {
                encrypting.send(tasks, events);
                keyless.send(List.of("plain task"), List.of());
                RunningClinic.eventually(() -> {
                    assertThat(encrypting.received()).containsAll(tasks);
                    assertThat(List.of(keyless, encrypting))
                            .flatMap(RunningClinic::received)
                            .contains("plain task");
                });
            }
            RunningClinic.eventually(() -> assertThat(encrypting.received()).containsAll(events));
            assertThat(keyless.received()).isSubsetOf("plain task");
        }
    }
}
