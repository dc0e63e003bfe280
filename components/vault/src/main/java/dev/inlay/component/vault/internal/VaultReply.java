package dev.inlay.component.vault.internal;

import dev.inlay.codec.CodecException;
import dev.inlay.internal.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A response of Vault. Its JSON stays text, so that numbers keep their digits. */
final class VaultReply {

    private static final int MAX_ERROR_LENGTH = 300;

    private final int status;
    private final @Nullable String location;
    private final byte[] body;

    VaultReply(int status, @Nullable String location, byte[] body) {
        this.status = status;
        this.location = location;
        this.body = body;
    }

    int status() {
        return status;
    }

    @Nullable String location() {
        return location;
    }

    /** The JSON at a path of fields; null if there is none. The parser's message is dropped, since it quotes secrets. */
    byte @Nullable [] json(String... path) {
        byte[] json = body;
        try {
            for (int i = 0; json != null && i < path.length; i++) {
                json = JsonText.fields(json).get(path[i]);
            }
            return json;
        } catch (CodecException notAnObject) {
            return null;
        }
    }

    /** The list of texts at a path of fields; null if there is none. */
    @Nullable List<String> texts(String... path) {
        byte[] json = json(path);
        return json == null || json[0] != '['
                ? null
                : JsonText.elements(json).stream().map(VaultReply::text).toList();
    }

    /** A string without its quotes, nothing for null, and the JSON of any other value. */
    static String text(byte[] json) {
        return switch (json[0]) {
            case '"' -> JsonText.text(json);
            case 'n' -> "";
            default -> new String(json, StandardCharsets.UTF_8);
        };
    }

    /** What Vault says has failed, in one line; empty if it says nothing. */
    String errors() {
        List<String> errors = texts("errors");
        String line = errors == null
                ? ""
                : errors.stream()
                        .flatMap(String::lines)
                        .map(part -> part.strip().replaceFirst("^\\* |^\\d+ errors? occurred:$", ""))
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining("; "));
        return line.substring(0, Math.min(line.length(), MAX_ERROR_LENGTH));
    }

    /** Whether there is no such secret, version or folder. If there is no such engine, Vault names an error. */
    boolean isAbsent() {
        return status == 404 && (json("errors") != null || json("data") != null) && errors().isEmpty();
    }

    /** Whether the token is unknown or has expired, and does not merely lack a permission. */
    boolean rejectsToken() {
        return status == 403 && (errors().contains("invalid token") || errors().contains("bad token"));
    }
}
