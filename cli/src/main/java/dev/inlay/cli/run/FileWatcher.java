package dev.inlay.cli.run;

import dev.inlay.internal.file.FolderEvents;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Tells when the files of applications have changed. Changes that follow each other are one. */
final class FileWatcher implements FolderEvents.Listener, AutoCloseable {

    private final List<WatchedFiles> apps;
    private final BiConsumer<String, Path> listener;
    private final FolderEvents events;
    private final Map<WatchedFiles, Path> changed = new LinkedHashMap<>();

    private FileWatcher(List<WatchedFiles> apps, BiConsumer<String, Path> listener) throws IOException {
        this.apps = apps;
        this.listener = listener;
        this.events = new FolderEvents();
    }

    /**
     * Starts to watch.
     *
     * @param listener receives the app id and the first changed file, on another thread
     */
    static FileWatcher start(List<AppPlan> plans, BiConsumer<String, Path> listener) throws IOException {
        FileWatcher watcher =
                new FileWatcher(plans.stream().map(WatchedFiles::of).toList(), listener);
        for (WatchedFiles app : watcher.apps) {
            watcher.register(app.root(), false);
        }
        watcher.events.start("file watcher", watcher);
        return watcher;
    }

    /**
     * Watches a folder and those in it, except for those that concern no application.
     *
     * @param isNew whether its files are new, too
     */
    private void register(Path root, boolean isNew) throws IOException {
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                if (apps.stream().noneMatch(app -> app.containsFolder(folder))) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                events.add(folder);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (isNew) {
                    remember(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException error) {
                return FileVisitResult.CONTINUE;
            }
        });
    }

    @Override
    public void changed(List<FolderEvents.Change> changes) {
        changes.forEach(change -> changed(change.path(), change.isCreated()));
    }

    private void changed(Path path, boolean isNew) {
        if (isNew && Files.isDirectory(path)) {
            try {
                register(path, true);
            } catch (IOException e) {
                // It has been deleted again.
            }
        }
        remember(path);
    }

    private void remember(Path file) {
        for (WatchedFiles app : apps) {
            if (app.contains(file)) {
                changed.putIfAbsent(app, file);
            }
        }
    }

    /** A file that is still being written is reported later. */
    @Override
    public boolean settled() {
        changed.entrySet().removeIf(entry -> {
            if (!entry.getKey().isComplete()) {
                return false;
            }
            listener.accept(entry.getKey().appId(), entry.getValue());
            return true;
        });
        return changed.isEmpty();
    }

    @Override
    public void close() {
        events.close();
    }
}
