package dev.inlay.internal.component.reload;

import dev.inlay.internal.file.FolderEvents;
import dev.inlay.internal.support.ErrorMessages;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches folders on a thread of its own and reports that something may have changed. It does not report what: editors
 * rename files, Kubernetes replaces a symbolic link, and events can be lost. Links to other folders are followed again
 * by {@link #updateFolders()}.
 */
final class FolderWatcher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FolderWatcher.class);

    private final List<Path> paths;
    private final @Nullable FolderEvents events;

    private FolderWatcher(List<Path> paths, @Nullable FolderEvents events) {
        this.paths = paths;
        this.events = events;
    }

    /**
     * Watches nothing until {@link #updateFolders()}. If the file system cannot be watched, logs a warning and reports nothing.
     *
     * @param paths folders, or files whose folders are watched
     * @param changed called on the watching thread; must not block for long
     */
    static FolderWatcher open(List<Path> paths, Runnable changed) {
        try {
            FolderEvents events = new FolderEvents();
            events.start("inlay-resources", any -> changed.run());
            return new FolderWatcher(paths, events);
        } catch (IOException e) {
            LOG.warn(
                    "folders with manifests cannot be watched and are only read periodically: {}", ErrorMessages.of(e));
            return new FolderWatcher(paths, null);
        }
    }

    /** Watches the folders that the paths refer to now, in addition to those that are watched already. Blocks. */
    void updateFolders() {
        if (events == null) {
            return;
        }
        for (Path path : paths) {
            Path folder = Files.isDirectory(path) ? path : path.toAbsolutePath().getParent();
            try {
                if (folder != null && Files.isDirectory(folder)) {
                    events.add(folder);
                }
            } catch (IOException e) {
                LOG.warn("{} cannot be watched and is only read periodically: {}", folder, ErrorMessages.of(e));
            } catch (ClosedWatchServiceException closed) {
                return;
            }
        }
    }

    @Override
    public void close() {
        if (events != null) {
            events.close();
        }
    }
}
