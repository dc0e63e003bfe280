package dev.inlay.controlplane.dashboard.instance;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.dashboard.internal.instance.AppControl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Asks {@code inlay run} to stop applications and to start them again, by a file beside that of the run. Only the user can write
 * there. Blocks.
 */
public final class RunRequests implements AppControl {

    private final LocalRuns runs;
    private final ObjectMapper json = new ObjectMapper();

    public RunRequests(LocalRuns runs) {
        this.runs = runs;
    }

    @Override
    public boolean isKnown(String appId) {
        return !runs.runsOf(appId).isEmpty();
    }

    @Override
    public void request(Action action, String appId) throws IOException {
        List<Long> found = runs.runsOf(appId);
        if (found.isEmpty()) {
            throw new IOException("no inlay run has an application '" + appId + "'");
        }
        byte[] content =
                json.writeValueAsBytes(Map.of("action", action.name().toLowerCase(Locale.ROOT), "appId", appId));
        for (long run : found) {
            Path unfinished = Files.createTempFile(runs.folder(), run + ".", ".tmp");
            Files.write(unfinished, content);
            String name = String.valueOf(unfinished.getFileName()).replace(".tmp", ".request");
            Files.move(unfinished, unfinished.resolveSibling(name), StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
