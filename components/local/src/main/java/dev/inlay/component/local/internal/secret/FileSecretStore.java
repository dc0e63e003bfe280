package dev.inlay.component.local.internal.secret;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.file.TextFiles;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.secret.SecretStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Reads secrets from a JSON file, once, in {@link #init()}. Error messages never quote the file, because any part of it
 * may be secret.
 */
final class FileSecretStore implements SecretStore {

    private static final TypeRef<Map<String, Object>> DOCUMENT = new TypeRef<>() {};

    private final Path file;
    private final SecretLayout layout;
    private final JsonCodec json;
    private volatile Map<String, Map<String, String>> secrets = Map.of();

    FileSecretStore(Path file, SecretLayout layout, JsonCodec json) {
        this.file = file.toAbsolutePath();
        this.layout = layout;
        this.json = json;
    }

    @Override
    public String address() {
        return file.toString();
    }

    @Override
    public Mono<Void> init() {
        return Mono.fromCallable(this::read)
                .subscribeOn(Schedulers.boundedElastic())
                .doOnNext(read -> secrets = read)
                .then();
    }

    private Map<String, Map<String, String>> read() {
        byte[] content;
        try {
            content = TextFiles.read(file).getBytes(StandardCharsets.UTF_8);
        } catch (NoSuchFileException e) {
            throw failure("does not exist (expected: a JSON file; relative paths start at the working directory)");
        } catch (IOException e) {
            throw failure("cannot be read: " + ErrorMessages.of(e));
        }
        try {
            Map<String, Object> document = json.decode(content, DOCUMENT.type());
            return layout.read(document == null ? Map.of() : document);
        } catch (CodecException e) {
            throw failure("is no JSON object" + position(content) + " (expected: {\"name\": \"secret\", …})");
        } catch (IllegalArgumentException e) {
            throw failure("is ambiguous: " + e.getMessage());
        }
    }

    /** Where the mistake is; empty if unknown. The application's codec may use any library, and the messages quote the file. */
    private static String position(byte[] content) {
        try {
            JsonCodec.standard().decode(content, DOCUMENT.type());
            return "";
        } catch (CodecException e) {
            JsonLocation at = e.getCause() instanceof JsonProcessingException cause ? cause.getLocation() : null;
            return at == null || at.getLineNr() < 1
                    ? ""
                    : ": the mistake is at or before line " + at.getLineNr() + ", column "
                            + Math.max(1, at.getColumnNr());
        }
    }

    private InlayException failure(String problem) {
        return new InlayException(CommonError.INTERNAL, "secrets file " + file + " " + problem);
    }

    @Override
    public Mono<Map<String, String>> get(String name, Map<String, String> metadata) {
        return Mono.fromSupplier(() -> secrets.get(name));
    }

    @Override
    public Mono<Map<String, Map<String, String>>> getAll(Map<String, String> metadata) {
        return Mono.fromSupplier(() -> secrets);
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(() -> secrets = Map.of());
    }
}
