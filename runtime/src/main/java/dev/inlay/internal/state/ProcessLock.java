package dev.inlay.internal.state;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A lock of the operating system on an empty file, which ends with the process. The file stays. All methods block. Thread-safe. */
final class ProcessLock {

    /** POSIX ends all locks of a process on a file when the process closes any descriptor of it, so a locked file is not opened again. */
    private static final Set<Path> LOCKED = new HashSet<>();

    private final Path file;
    private final FileChannel channel;

    private ProcessLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /**
     * Null if the lock has a holder, which may be in this process.
     *
     * @param neighbour an existing file, whose name the lock's file has before the suffix
     */
    static @Nullable ProcessLock tryBeside(Path neighbour, String suffix) {
        try {
            Path real = neighbour.toRealPath();
            Path file = real.resolveSibling(real.getFileName() + suffix);
            synchronized (LOCKED) {
                return LOCKED.contains(file) ? null : tryLock(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the file " + neighbour + suffix + " cannot be locked: " + e, e);
        }
    }

    private static @Nullable ProcessLock tryLock(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock() == null) {
                return null;
            }
            LOCKED.add(file);
            return new ProcessLock(file, channel);
        } finally {
            if (!LOCKED.contains(file)) {
                channel.close();
            }
        }
    }

    /** To be called once. */
    void release() {
        synchronized (LOCKED) {
            LOCKED.remove(file);
            try {
                channel.close();
            } catch (IOException e) {
                throw new UncheckedIOException("the file " + file + " cannot be unlocked: " + e, e);
            }
        }
    }
}
