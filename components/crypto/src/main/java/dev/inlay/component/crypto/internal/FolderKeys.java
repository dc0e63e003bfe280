package dev.inlay.component.crypto.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.crypto.KeyWrapAlgorithm;
import dev.inlay.internal.crypto.CryptoThreads;
import dev.inlay.internal.crypto.KeyFiles;
import dev.inlay.internal.crypto.LocalKey;
import dev.inlay.internal.crypto.LocalKeyProvider;
import dev.inlay.internal.support.ErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import reactor.core.publisher.Mono;

/** Keys in a folder. A key is named by its path there, and is read for each message. Links are followed: Kubernetes mounts files so. */
final class FolderKeys extends LocalKeyProvider {

    private final Path folder;

    FolderKeys(Path folder) {
        this.folder = folder.toAbsolutePath().normalize();
    }

    @Override
    public Mono<Void> init() {
        return ping();
    }

    @Override
    public Mono<Void> ping() {
        return CryptoThreads.call(() -> Files.isDirectory(folder))
                .flatMap(exists -> exists
                        ? Mono.empty()
                        : Mono.error(new InvalidComponentException(
                                "path '" + folder + "' is not a directory (expected: the folder with the keys)")));
    }

    @Override
    protected Mono<LocalKey> key(String name, KeyWrapAlgorithm algorithm) {
        return CryptoThreads.call(() -> KeyFiles.parse(name, name, read(name)));
    }

    private byte[] read(String name) {
        try {
            // As in Dapr, a leading slash is ignored.
            Path file = Path.of(folder.toString(), name).normalize();
            if (name.contains("..") || !file.startsWith(folder)) {
                throw LocalKey.unusable(name, "is an invalid key path: cannot contain '..'");
            } else if (!Files.isRegularFile(file)) {
                throw LocalKey.unusable(name, "is not found (expected: the name of a file in the folder of keys)");
            }
            return LimitedFiles.read(file);
        } catch (InvalidPathException e) {
            throw LocalKey.unusable(name, "is an invalid key path: " + e.getReason());
        } catch (IOException e) {
            throw LocalKey.unusable(name, "cannot be read: " + ErrorMessages.of(e));
        }
    }

    @Override
    public String address() {
        return folder.toString();
    }
}
