package dev.inlay.cli.run;

import dev.inlay.cli.terminal.Folders;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Extracted copies of executable jars, in a folder that all runs of a user share. From a copy a JVM loads classes faster
 * than from a jar within a jar, and only for a copy it can use a class archive.
 *
 * <p>Each copy has a folder of its own, which this process locks until it exits. A folder without a lock is removed if
 * its jar has changed or has not been started for a month.
 */
final class JarCache {

    private static final Duration UNUSED_LIMIT = Duration.ofDays(30);
    private static final String LOCK = "lock";
    private static final String ORIGIN = "origin";

    private final Path folder;
    private final Clock clock;
    private final Map<Path, FileLock> locks = new HashMap<>();

    /** @param folder need not exist yet */
    JarCache(Path folder, Clock clock) {
        this.folder = folder;
        this.clock = clock;
    }

    /**
     * An extracted copy.
     *
     * @param archive where its class archive is, or will be
     */
    record Copy(Path jar, Path archive) {}

    /** Returns the copy of a jar for a JVM, and extracts it if there is none. */
    Copy copyOf(BootJar jar, JavaCommand command) throws IOException {
        String name = String.valueOf(jar.file().getFileName());
        String key = BootJar.hash(String.join(
                "\n", jar.file().toString(), jar.contents(), command.runtime(), "" + command.archiveOptions()));
        Path entry = folder.resolve(name.replaceFirst("\\.jar$", "") + "-" + key);
        lock(entry);
        Path extracted = entry.resolve("extracted");
        if (!Files.exists(extracted)) {
            extract(jar, command, extracted);
            Files.writeString(entry.resolve(ORIGIN), jar.file() + "\n" + jar.contents());
            removeStale();
        }
        Files.setLastModifiedTime(entry.resolve(ORIGIN), FileTime.from(clock.instant()));
        return new Copy(extracted.resolve(name), entry.resolve("classes.jsa"));
    }

    private void lock(Path entry) throws IOException {
        if (locks.containsKey(entry)) {
            return;
        }
        Files.createDirectories(entry);
        FileLock lock = openLock(entry).tryLock(0, Long.MAX_VALUE, true);
        if (lock == null) {
            throw new IOException(entry + " is being removed");
        }
        locks.put(entry, lock);
    }

    private static FileChannel openLock(Path entry) throws IOException {
        return FileChannel.open(
                entry.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    private static void extract(BootJar jar, JavaCommand command, Path target) throws IOException {
        Path unfinished = Files.createTempDirectory(target.getParent(), "unfinished");
        HelperJvm.extract(command.java(), jar.file(), unfinished);
        Files.move(unfinished, target);
    }

    private void removeStale() throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                if (!locks.containsKey(entry) && isStale(entry)) {
                    removeUnlessLocked(entry);
                }
            }
        }
    }

    private boolean isStale(Path entry) throws IOException {
        Path origin = entry.resolve(ORIGIN);
        if (!Files.exists(origin)) {
            return true;
        }
        List<String> lines = Files.readAllLines(origin);
        return Files.getLastModifiedTime(origin)
                        .toInstant()
                        .isBefore(clock.instant().minus(UNUSED_LIMIT))
                || BootJar.read(Path.of(lines.get(0)))
                        .filter(jar -> jar.contents().equals(lines.get(1)))
                        .isEmpty();
    }

    private static void removeUnlessLocked(Path entry) throws IOException {
        try (FileChannel channel = openLock(entry);
                FileLock lock = channel.tryLock()) {
            if (lock != null) {
                Folders.delete(entry);
            }
        }
    }
}
