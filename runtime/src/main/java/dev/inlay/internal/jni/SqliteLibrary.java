package dev.inlay.internal.jni;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the native library of SQLite's driver without leaving a file. The driver copies it to the temp folder and deletes it when the
 * JVM exits, which a killed one does not. Here the copy goes to a new folder that only this user can access, and is deleted as soon as
 * it is loaded.
 */
public final class SqliteLibrary {

    private static final Logger LOG = LoggerFactory.getLogger(SqliteLibrary.class);

    private static final String FOLDER_PROPERTY = "org.sqlite.tmpdir";

    private static boolean isAttempted;

    private SqliteLibrary() {}

    /** To be called before a connection is opened. Blocks. Never fails: the driver then tries its own way, and reports the reason. */
    public static synchronized void load() {
        // With a path, the library is installed. Windows cannot delete a library in use.
        if (isAttempted
                || System.getProperty("org.sqlite.lib.path") != null
                || !FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
            return;
        }
        isAttempted = true;
        try {
            // By name, because the driver is no dependency of the runtime.
            loadWith(Class.forName("org.sqlite.SQLiteJDBCLoader"));
        } catch (IOException | InvalidPathException | ReflectiveOperationException e) {
            LOG.debug("The native library of SQLite is left to its driver", e);
        }
    }

    private static void loadWith(Class<?> loader) throws IOException, ReflectiveOperationException {
        // The driver's own lock, so that it does not see the property on another thread.
        synchronized (loader) {
            String configured = System.getProperty(FOLDER_PROPERTY);
            Path parent = Path.of(configured == null ? System.getProperty("java.io.tmpdir") : configured);
            Path folder = Files.createTempDirectory(parent, "inlay-sqlite-");
            System.setProperty(FOLDER_PROPERTY, folder.toString());
            try {
                loader.getMethod("initialize").invoke(null);
            } finally {
                if (configured == null) {
                    System.clearProperty(FOLDER_PROPERTY);
                } else {
                    System.setProperty(FOLDER_PROPERTY, configured);
                }
                delete(folder);
            }
        }
    }

    private static void delete(Path folder) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }
}
