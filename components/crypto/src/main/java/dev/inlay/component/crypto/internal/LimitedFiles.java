package dev.inlay.component.crypto.internal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads files with keys. */
final class LimitedFiles {

    /** That of a key file and of a key set, as for a Secret of Kubernetes. */
    static final int MAX_SIZE = 1 << 20;

    private LimitedFiles() {}

    static byte[] read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(MAX_SIZE + 1);
            if (content.length > MAX_SIZE) {
                throw new IOException(file + " is too large for keys (expected: at most 1 MiB)");
            }
            return content;
        }
    }
}
