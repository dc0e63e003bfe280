package dev.inlay.component.azureblobs.internal;

import static dev.inlay.binding.BindingException.invalidRequest;

import com.azure.storage.blob.models.DeleteSnapshotsOptionType;
import dev.inlay.azure.internal.AzureCalls;
import dev.inlay.azure.internal.AzureFailure;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.internal.file.ConfinedFolder;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.text.PaddedBase64;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** What the single and the bulk operations of the binding do with one blob, after checking what the caller has sent. */
final class Blobs {

    private final Container container;
    private final boolean decodesBase64;
    private final @Nullable String fileRoot;

    Blobs(Container container, ComponentMetadata metadata) {
        this.container = container;
        this.decodesBase64 = metadata.flag("decodeBase64");
        this.fileRoot = metadata.find("fileRoot");
    }

    static String checked(@Nullable String name) {
        if (name == null || name.isEmpty()) {
            throw invalidRequest("blobName is a required attribute");
        }
        if (!Container.isLegal(name)) {
            throw invalidRequest("blobName is not valid (expected: at most " + Container.MAX_NAME
                    + " characters in 254 segments, no control characters, and no segment . or ..)");
        }
        return name;
    }

    static @Nullable DeleteSnapshotsOptionType snapshots(String option) {
        return switch (option) {
            case "" -> null;
            case "include" -> DeleteSnapshotsOptionType.INCLUDE;
            case "only" -> DeleteSnapshotsOptionType.ONLY;
            default -> throw invalidRequest("deleteSnapshots is not valid (expected: include or only)");
        };
    }

    Mono<Void> put(String name, byte[] data, Map<String, String> metadata) {
        byte[] content = decodesBase64 ? PaddedBase64.decode(data) : data;
        if (content == null) {
            throw invalidRequest("the data are not base64 (cure: encode them, or turn decodeBase64 off)");
        }
        try {
            return explained(container.put(checked(name), content, new BlobAttributes(metadata), null));
        } catch (IllegalArgumentException e) {
            throw invalidRequest(ErrorMessages.of(e));
        }
    }

    Mono<Container.Content> get(String name) {
        return explained(container.get(checked(name)));
    }

    Mono<Void> delete(String name, @Nullable DeleteSnapshotsOptionType snapshots) {
        return explained(container.delete(checked(name), snapshots, null));
    }

    /** Blocks. */
    Mono<Void> download(String name, String path) throws IOException {
        ConfinedFolder folder = folder();
        Path file = resolve(folder, path);
        return get(name)
                .flatMap(content -> AzureCalls.start(() -> {
                    folder.write(file, content.bytes());
                    return Mono.empty();
                }));
    }

    /** Blocks. */
    byte[] read(String path) throws IOException {
        return ConfinedFolder.read(resolve(folder(), path));
    }

    /** Blocks. */
    ConfinedFolder folder() throws IOException {
        if (fileRoot == null) {
            throw invalidRequest(
                    "local files are not allowed, because callers could name any file of this machine (cure: set fileRoot in the manifest to the folder of these files)");
        }
        return new ConfinedFolder(Path.of(fileRoot));
    }

    private static Path resolve(ConfinedFolder folder, String path) throws IOException {
        Path file = folder.resolve(path);
        if (file == null) {
            throw invalidRequest(
                    "the path of the file is not valid (expected: a path that does not leave fileRoot, neither by .. nor by a symbolic link)");
        }
        return file;
    }

    private static <T> Mono<T> explained(Mono<T> call) {
        return call.onErrorMap(Container.NOT_FOUND, error -> invalidRequest("blob not found"))
                .onErrorMap(
                        AzureFailure.withCode("SnapshotsPresent"),
                        error -> invalidRequest("the blob has snapshots (cure: set deleteSnapshots to include)"))
                .onErrorMap(AzureFailure.withStatus(400), error -> invalidRequest(ErrorMessages.of(error)));
    }
}
