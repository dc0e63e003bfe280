package dev.inlay.controlplane.dashboard.instance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.dashboard.internal.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalRunsTests {

    @Test
    void applicationsAreShownAsLongAsTheyRunEvenIfTheirRunWasKilled(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("1.json"), """
                {"version": 1, "pid": 1, "started": "2026-01-01T10:00:00Z", "apps": [
                  {"appId": "ended", "pid": 2, "started": "2026-01-01T10:00:00Z"},
                  {"appId": "running", "pid": 3, "started": "2026-01-01T10:00:00Z"}]}""");
        Files.writeString(folder.resolve("4.json"), "{broken");

        assertThat(new LocalRuns(folder, id -> id == 3).instances())
                .extracting(Instance::appId)
                .containsExactly("running");
    }
}
