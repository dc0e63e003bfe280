package dev.inlay.internal.state;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A state store that only the processes of one machine can share. */
public interface FileStore {

    /** Null if the store is in memory or read-only. */
    @Nullable Path writableFile();
}
