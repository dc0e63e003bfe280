package dev.inlay.internal.file;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Watches folders for changes of their entries, and reports them on a thread of its own. Thread-safe. */
public final class FolderEvents implements AutoCloseable {

    private static final long DEBOUNCE_MILLIS = 300;

    /** An entry of a folder that was created, modified or deleted. */
    public record Change(Path path, boolean isCreated) {}

    /** Called on the watching thread. */
    @FunctionalInterface
    public interface Listener {

        /** @param changes those of one folder; empty if events were lost or the folder is gone */
        void changed(List<Change> changes);

        /**
         * Nothing has changed for the debounce time.
         *
         * @return false to be called again after that time, also without another change
         */
        default boolean settled() {
            return true;
        }
    }

    private final WatchService service;

    /** A key keeps its first path when its folder is renamed. */
    private final Map<WatchKey, Path> folders = new ConcurrentHashMap<>();

    /** @throws IOException if the file system cannot be watched */
    public FolderEvents() throws IOException {
        this.service = FileSystems.getDefault().newWatchService();
    }

    /**
     * Watches a folder, but not its subfolders. Blocks.
     *
     * @throws ClosedWatchServiceException after {@link #close}
     */
    public void add(Path folder) throws IOException {
        folders.put(folder.register(service, ENTRY_CREATE, ENTRY_MODIFY, ENTRY_DELETE), folder);
    }

    /** Reports changes until {@link #close}. To be called once. */
    public void start(String threadName, Listener listener) {
        Thread thread = new Thread(() -> run(listener), threadName);
        thread.setDaemon(true);
        thread.start();
    }

    private void run(Listener listener) {
        try {
            boolean isSettled = true;
            while (true) {
                WatchKey key = isSettled ? service.take() : service.poll(DEBOUNCE_MILLIS, TimeUnit.MILLISECONDS);
                if (key == null) {
                    isSettled = listener.settled();
                } else {
                    isSettled = false;
                    listener.changed(read(key));
                }
            }
        } catch (ClosedWatchServiceException closed) {
            // This is how the thread ends.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<Change> read(WatchKey key) {
        Path folder = folders.get(key);
        List<Change> changes = new ArrayList<>();
        for (WatchEvent<?> event : key.pollEvents()) {
            if (folder != null && event.context() instanceof Path name) {
                changes.add(new Change(folder.resolve(name), event.kind() == ENTRY_CREATE));
            }
        }
        if (!key.reset()) {
            folders.remove(key);
        }
        return changes;
    }

    @Override
    public void close() {
        try {
            service.close();
        } catch (IOException e) {
            // The thread is a daemon, and ends with the process.
        }
    }
}
