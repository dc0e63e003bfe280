package dev.inlay.spring.internal.store;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.sqlite.internal.SqliteFiles;
import dev.inlay.internal.cluster.move.DataLocationException;
import dev.inlay.internal.cluster.move.StateKeys;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.runtime.RuntimePropertiesMapper;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files in which an application without a database has its data, whether or not it uses them. All methods block. */
public record LocalFiles(InlayProperties properties, RuntimePropertiesMapper mapper, AppIdentity app) {

    private static final Logger LOG = LoggerFactory.getLogger(LocalFiles.class);

    public Path stateFile() {
        return mapper.stateFile(app);
    }

    public Path eventFile() {
        return mapper.eventFile();
    }

    /** Whether the file has state, jobs, actors or workflows. An application that has only started leaves none. */
    public boolean hasState() {
        return hasKey(new StateKeys(app, app.appId())::isWork);
    }

    /** For the file of another app id, which is none of this application's business if it is unreadable. */
    boolean hasStateAndKey(String key) {
        try {
            return !areMoved() && hasKey(key::equals) && hasState();
        } catch (DataLocationException unreadable) {
            return false;
        }
    }

    private boolean hasKey(Predicate<String> wanted) {
        String table = FormerStores.caseless(properties.state().metadata()).getOrDefault("tableName", "state");
        return read(stateFile(), false, file -> SqliteFiles.hasKey(file, table, wanted));
    }

    private interface Query<T> {
        T apply(Path file) throws SQLException;
    }

    /** @throws DataLocationException if the file is there, but unreadable */
    private static <T> T read(Path file, T ifAbsent, Query<T> query) {
        try {
            return Files.exists(file) ? query.apply(file) : ifAbsent;
        } catch (SQLException e) {
            throw new DataLocationException(
                    file + " may have data of this application, but cannot be read: " + e.getMessage(),
                    "Let the application read the file and its folder, or delete the file.",
                    e);
        }
    }

    /** Whether the file of the broker has events that the application has not handled. */
    public boolean hasEvents() {
        return hasEventsSince(Instant.EPOCH);
    }

    public boolean hasEventsSinceMove() {
        return hasEventsSince(Objects.requireNonNullElse(changed(moveMarker()), Instant.EPOCH));
    }

    private boolean hasEventsSince(Instant time) {
        return read(eventFile(), false, file -> SqliteFiles.hasWaitingMessages(file, app.appId(), time));
    }

    /** The topics to which other applications subscribe in the file of the broker. */
    public List<String> topicsOfOthers() {
        return read(
                eventFile(),
                List.of(),
                file -> SqliteFiles.topicsOfOtherGroups(file, app.appId(), Subscription.DEAD_LETTER_GROUP));
    }

    /** An empty file beside that of the state. It tells this host's files from those of another replica, which have the same paths. */
    Path moveMarker() {
        return Path.of(stateFile() + ".moved");
    }

    /** Whether the files have been moved into a cluster, and the state has not changed since. */
    public boolean areMoved() {
        Instant marked = changed(moveMarker());
        Instant changed = changed(stateFile());
        return marked != null && (changed == null || !changed.isAfter(marked));
    }

    public void setMoved(boolean isMoved) {
        try {
            Files.deleteIfExists(moveMarker());
            if (isMoved && (Files.exists(stateFile()) || Files.exists(eventFile()))) {
                Files.createDirectories(Objects.requireNonNull(moveMarker().getParent()));
                Files.write(moveMarker(), new byte[0]);
            }
        } catch (IOException e) {
            LOG.debug("Without {}, each start compares the file with the cluster", moveMarker(), e);
        }
    }

    /** Null if there is no such file. A process that is running, or was killed, has its last writes only in the log. */
    static @Nullable Instant changed(Path file) {
        File log = new File(file + "-wal");
        return Files.exists(file)
                ? Instant.ofEpochMilli(
                        Math.max(file.toFile().lastModified(), log.length() > 0 ? log.lastModified() : 0))
                : null;
    }
}
