package dev.inlay.internal.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.inlay.internal.memory.BulkLimits;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A folder that no file name leaves, neither by {@code ..} nor by a symbolic link. It does not guard against another process that
 * replaces a folder by a link during a call. All methods block.
 */
public final class ConfinedFolder {

    private static final Pattern UNFINISHED = Pattern.compile("\\.inlay-[0-9a-f-]{36}\\.tmp");

    private static final int PIECE = 64 << 10;

    private final Path root;

    /** @param folder need not exist yet */
    public ConfinedFolder(Path folder) throws IOException {
        this.root = real(folder.toAbsolutePath().normalize());
    }

    /** Absolute, without symbolic links. */
    public Path root() {
        return root;
    }

    /**
     * The file of a name, which need not exist, without symbolic links.
     *
     * @param name relative to the folder, or absolute
     * @return null if it is outside the folder, no valid name, or a link to nothing
     */
    public @Nullable Path resolve(String name) throws IOException {
        try {
            Path file = real(root.resolve(name).normalize());
            return file.startsWith(root) ? file : null;
        } catch (InvalidPathException | NoSuchFileException e) {
            return null;
        }
    }

    private static Path real(Path path) throws IOException {
        for (Path existing = path; existing != null; existing = existing.getParent()) {
            try {
                if (Files.exists(existing, NOFOLLOW_LINKS)) {
                    return existing.toRealPath().resolve(existing.relativize(path));
                }
            } catch (NoSuchFileException e) {
                // Otherwise it has just been deleted.
                if (Files.isSymbolicLink(existing)) {
                    throw e;
                }
            }
        }
        return path;
    }

    /** The size of a regular file. Fails for all else: a pipe or a device may never end. */
    public static long size(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        if (!attributes.isRegularFile()) {
            throw new FileSystemException(file.toString(), null, "not a regular file");
        }
        return attributes.size();
    }

    /** The content of a regular file, if there is memory for it. */
    public static byte[] read(Path file) throws IOException {
        BulkLimits.checkValue(size(file));
        return Files.readAllBytes(file);
    }

    /** Creates or replaces a file that {@link #resolve} has returned, with its folders. Readers see all of it or nothing. */
    public void write(Path file, byte[] content) throws IOException {
        if (file.equals(root) || Files.isDirectory(file)) {
            throw new FileSystemException(file.toString(), null, "is a folder");
        }
        Path folder = Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Path unfinished = folder.resolve(".inlay-" + UUID.randomUUID() + ".tmp");
        try {
            try (FileChannel channel =
                    FileChannel.open(unfinished, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                keepPermissions(file, unfinished);
                // A channel would copy all at once into native memory, which its thread keeps.
                var stream = Channels.newOutputStream(channel);
                for (int start = 0; start < content.length; start += PIECE) {
                    stream.write(content, start, Math.min(PIECE, content.length - start));
                }
                channel.force(false);
            }
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private static void keepPermissions(Path from, Path to) throws IOException {
        PosixFileAttributeView old = Files.getFileAttributeView(from, PosixFileAttributeView.class);
        try {
            if (old != null) {
                Files.setPosixFilePermissions(to, old.readAttributes().permissions());
            }
        } catch (NoSuchFileException e) {
            // A new file has the default permissions.
        }
    }

    /** Whether {@link #write} is writing this file, or was when its process ended. */
    public static boolean isUnfinished(Path file) {
        return UNFINISHED.matcher(String.valueOf(file.getFileName())).matches();
    }
}
