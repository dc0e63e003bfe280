package dev.inlay.component.crypto.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.crypto.KeyWrapAlgorithm;
import dev.inlay.internal.crypto.CryptoThreads;
import dev.inlay.internal.crypto.JsonWebKeys;
import dev.inlay.internal.crypto.LocalKey;
import dev.inlay.internal.crypto.LocalKeyProvider;
import dev.inlay.internal.support.ErrorMessages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** A key set in the manifest, or in a file that is read for each message. While the file is no key set, the last keys stay in use. */
final class LocalJwksKeys extends LocalKeyProvider {

    private static final Logger LOG = LoggerFactory.getLogger(LocalJwksKeys.class);

    /** May be the keys themselves, so no message shows it. */
    private final String location;

    private volatile @Nullable Path file;
    private @Nullable JsonWebKeys keys;
    private byte @Nullable [] content;
    private boolean isFailing;

    LocalJwksKeys(String location) {
        this.location = location;
    }

    @Override
    public Mono<Void> init() {
        return CryptoThreads.call(this::load).then();
    }

    private synchronized JsonWebKeys load() throws IOException {
        Path found = existingFile();
        JsonWebKeys loaded = JsonWebKeys.parse(found == null ? inline() : LimitedFiles.read(found));
        if (loaded == null) {
            throw new InvalidComponentException((found == null ? "jwks" : "the file " + found)
                    + " is no JSON Web Key Set (expected: in jwks a URL, the path of an existing file, or the set"
                    + " itself, as JSON or in base64)");
        }
        file = found;
        keys = loaded;
        return loaded;
    }

    private @Nullable Path existingFile() {
        try {
            Path path = Path.of(location);
            return Files.isRegularFile(path) ? path.toAbsolutePath() : null;
        } catch (InvalidPathException e) {
            return null;
        }
    }

    private byte[] inline() {
        try {
            return Base64.getDecoder().decode(location.replaceAll("[\r\n=]", ""));
        } catch (IllegalArgumentException e) {
            return location.getBytes(StandardCharsets.UTF_8);
        }
    }

    @Override
    protected Mono<LocalKey> key(String name, KeyWrapAlgorithm algorithm) {
        return CryptoThreads.call(() -> current().get(name));
    }

    private synchronized JsonWebKeys current() {
        Path source = file;
        try {
            if (source != null) {
                reload(source);
            }
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing) {
                LOG.warn("Keeping the previous keys: {}", ErrorMessages.of(e));
            }
            isFailing = true;
        }
        return Objects.requireNonNull(keys, "the provider has been initialised");
    }

    private void reload(Path source) throws IOException {
        byte[] read = LimitedFiles.read(source);
        if (!Arrays.equals(read, content)) {
            JsonWebKeys changed = JsonWebKeys.parse(read);
            if (changed == null) {
                throw new IOException(source + " is no JSON Web Key Set");
            }
            keys = changed;
            content = read;
        }
    }

    @Override
    public @Nullable String address() {
        return Objects.toString(file, null);
    }
}
