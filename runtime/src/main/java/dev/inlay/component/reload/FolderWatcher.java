package dev.inlay.component.reload;

import dev.inlay.error.ErrorMessages;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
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

    private static final WatchEvent.Kind<?>[] ALL = {
        StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_MODIFY, StandardWatchEventKinds.ENTRY_DELETE
    };

    private final List<Path> paths;
    private final @Nullable WatchService service;

    private FolderWatcher(List<Path> paths, @Nullable WatchService service) {
        this.paths = paths;
        this.service = service;
    }

    /**
     * Watches nothing until {@link #updateFolders()}. If the file system cannot be watched, logs a warning and reports nothing.
     *
     * @param paths folders, or files whose folders are watched
     * @param changed called on the watching thread; must not block for long
     */
    static FolderWatcher open(List<Path> paths, Runnable changed) {
        FolderWatcher watcher = new FolderWatcher(paths, newService());
        WatchService service = watcher.service;
        if (service != null) {
            Thread thread = new Thread(() -> run(service, changed), "inlay-resources");
            thread.setDaemon(true);
            thread.start();
        }
        return watcher;
    }

    private static @Nullable WatchService newService() {
        try {
            return FileSystems.getDefault().newWatchService();
        } catch (IOException e) {
            LOG.warn(
                    "folders with manifests cannot be watched and are only read periodically: {}", ErrorMessages.of(e));
            return null;
        }
    }

    private static void run(WatchService service, Runnable changed) {
        try {
            while (true) {
                WatchKey key = service.take();
                key.pollEvents();
                key.reset();
                changed.run();
            }
        } catch (ClosedWatchServiceException closed) {
            LOG.debug("manifests are no longer watched");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Watches the folders that the paths refer to now, in addition to those that are watched already. Blocks. */
    void updateFolders() {
        if (service == null) {
            return;
        }
        for (Path path : paths) {
            Path folder = Files.isDirectory(path) ? path : path.toAbsolutePath().getParent();
            try {
                if (folder != null && Files.isDirectory(folder)) {
                    folder.register(service, ALL);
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
        if (service != null) {
            try {
                service.close();
            } catch (IOException e) {
                LOG.debug("the watch service could not be closed", e);
            }
        }
    }
}
