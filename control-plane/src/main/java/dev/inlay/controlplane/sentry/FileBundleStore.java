package dev.inlay.controlplane.sentry;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.controlplane.sentry.StoredBundle.Part;
import dev.inlay.internal.file.TextFiles;
import dev.inlay.internal.format.NewerFormatException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumMap;
import java.util.Map;

/**
 * Stores the bundle in files of a folder that only their owner can read. A write first stores the whole bundle in a
 * journal file. If the process stops before all files are replaced, the next reader completes the write from that file.
 */
final class FileBundleStore implements BundleStore {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Version 1 does not name it. */
    private static final int JOURNAL_VERSION = 1;

    /** The number of attempts to get two equal reads in a row. After that the last read is used. */
    private static final int MAX_READS = 5;

    private final Path folder;
    private final Map<Part, Path> files;
    private final Path journal;
    private final Move move;
    private StoredBundle last = StoredBundle.empty();

    /** Replaces a file atomically. */
    interface Move {

        void to(Path from, Path location) throws IOException;
    }

    /** @param names the names of the files; an absolute path is not in the folder */
    FileBundleStore(Path folder, Map<Part, String> names) {
        this(
                folder,
                names,
                (from, location) -> Files.move(
                        from, location, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING));
    }

    FileBundleStore(Path folder, Map<Part, String> names, Move move) {
        this.folder = folder;
        this.files = new EnumMap<>(Part.class);
        this.journal = folder.resolve(".unfinished.json");
        this.move = move;
        names.forEach((part, name) -> files.put(part, folder.resolve(name)));
    }

    @Override
    public synchronized StoredBundle read() {
        StoredBundle found = readFiles();
        for (int reads = 1; reads < MAX_READS; reads++) {
            StoredBundle again = readFiles();
            if (again.equals(found)) {
                break;
            }
            found = again;
        }
        last = found;
        return found;
    }

    private StoredBundle readFiles() {
        if (Files.exists(journal)) {
            withLock(() -> true);
        }
        Map<Part, String> parts = new EnumMap<>(Part.class);
        files.forEach((part, file) -> {
            try {
                parts.put(part, TextFiles.read(file));
            } catch (NoSuchFileException missing) {
                // A missing file is a missing part.
            } catch (IOException e) {
                throw new RoleStartException(
                        SentryLogScopes.CA,
                        "the file " + file + " cannot be read: " + e + " (expected: a file that this"
                                + " user may read)",
                        e);
            }
        });
        return new StoredBundle(parts);
    }

    @Override
    public synchronized boolean write(StoredBundle bundle) {
        if (!Files.isDirectory(folder)) {
            throw new RoleStartException(
                    SentryLogScopes.CA,
                    "the folder " + folder + " for the issuer credentials does not exist (expected:"
                            + " --issuer-credentials with an existing folder)");
        }
        boolean written = withLock(() -> {
            if (!readFiles().equals(last)) {
                return false;
            }
            replace(journal, JSON.writeValueAsString(bundle.parts()));
            completeJournal();
            return true;
        });
        if (written) {
            last = bundle;
        }
        return written;
    }

    private interface LockedAction {

        boolean run() throws IOException;
    }

    /** Runs with a lock that excludes all other sentries of this folder, after completing an interrupted write. */
    private boolean withLock(LockedAction action) {
        synchronized (FileBundleStore.class) {
            try (FileChannel file = FileChannel.open(
                            folder.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock lock = file.lock()) {
                completeJournal();
                return lock.isValid() && action.run();
            } catch (IOException e) {
                throw new RoleStartException(
                        SentryLogScopes.CA,
                        "failed to write the credentials in " + folder + ": " + e
                                + " (expected: a folder that this user may write to)",
                        e);
            }
        }
    }

    private void completeJournal() throws IOException {
        if (!Files.exists(journal)) {
            return;
        }
        String json = Files.readString(journal);
        try {
            NewerFormatException.checkDocument(journal.toString(), JSON.readValue(json, Object.class), JOURNAL_VERSION);
        } catch (NewerFormatException e) {
            throw new RoleStartException(SentryLogScopes.CA, String.valueOf(e.getMessage()), e);
        }
        Map<Part, String> parts = JSON.readValue(json, new TypeReference<>() {});
        for (Map.Entry<Part, Path> file : files.entrySet()) {
            String text = parts.get(file.getKey());
            if (text == null) {
                Files.deleteIfExists(file.getValue());
            } else {
                replace(file.getValue(), text);
            }
        }
        Files.delete(journal);
    }

    private void replace(Path file, String text) throws IOException {
        if (Files.exists(file) && Files.readString(file).equals(text)) {
            return;
        }
        Path next = Files.createTempFile(
                file.toAbsolutePath().getParent(),
                ".next",
                "",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(next, text, StandardOpenOption.SYNC, StandardOpenOption.WRITE);
        move.to(next, file);
    }

    /** Does nothing: programs read the file with the trust anchors directly. */
    @Override
    public void publish(StoredBundle bundle) {}

    @Override
    public String location() {
        return "the folder " + folder;
    }

    @Override
    public String nameOf(Part part) {
        return String.valueOf(files.get(part));
    }

    /** Does nothing: a folder has no events, and the message is in the log. */
    @Override
    public void recordEvent(String reason, String message) {}
}
