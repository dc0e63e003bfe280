package dev.inlay.component.vault.internal;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.json.Unicode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The paths of secrets in Vault's API. Each secret has one name only, and it is below the prefix: otherwise a name could get
 * around the scopes of a Configuration.
 *
 * @param engine encoded
 * @param prefix encoded; empty, or with a slash at the end
 */
record SecretPaths(String engine, String prefix) {

    private static final String EXPECTED =
            " (expected: names separated by single slashes, none of them '.' or '..', without control characters)";

    static SecretPaths of(ComponentMetadata metadata) {
        return new SecretPaths(
                field(metadata, "enginePath", VaultSecretStoreFactory.DEFAULT_ENGINE),
                metadata.flag("vaultKVUsePrefix")
                        ? field(metadata, "vaultKVPrefix", VaultSecretStoreFactory.DEFAULT_PREFIX) + "/"
                        : "");
    }

    private static String field(ComponentMetadata metadata, String name, String fallback) {
        String value = Objects.requireNonNullElse(metadata.find(name), fallback);
        String path = encode(value.replaceAll("^/|/$", ""));
        if (path == null) {
            throw new InvalidComponentException("metadata field '" + name + "' is '" + value + "'" + EXPECTED);
        }
        return path;
    }

    /** The version that a request asks for. For Vault, 0 is the latest. */
    static String version(Map<String, String> metadata) {
        String version = metadata.getOrDefault("version_id", "");
        if (!version.matches("\\d{0,9}")) {
            throw new InlayException(
                    CommonError.BAD_REQUEST, "metadata.version_id is no version (expected: a number, as 2)");
        }
        return version.isEmpty() ? "0" : version;
    }

    /** Describes the engine to every token that has a permission in it. Vault's own command line asks there, too. */
    String mount() {
        return "sys/internal/ui/mounts/" + engine;
    }

    String secret(String name, String version) {
        return engine + "/data/" + prefix + checked(name) + "?version=" + version;
    }

    /** @param folder empty for the prefix itself, otherwise with a slash at the end */
    String list(String folder) {
        String below = folder.isEmpty() ? "" : checked(folder.substring(0, folder.length() - 1)) + "/";
        return engine + "/metadata/" + prefix + below + "?list=true";
    }

    private static String checked(String name) {
        String path = encode(name);
        if (path == null) {
            throw new InlayException(CommonError.BAD_REQUEST, "the name is not that of a secret in Vault" + EXPECTED);
        }
        return path;
    }

    private static @Nullable String encode(String path) {
        if (!Unicode.isValid(path) || path.chars().anyMatch(Character::isISOControl)) {
            return null;
        }
        StringJoiner encoded = new StringJoiner("/");
        for (String segment : path.split("/", -1)) {
            if (segment.isEmpty() || segment.equals(".") || segment.equals("..")) {
                return null;
            }
            encoded.add(URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20"));
        }
        return encoded.toString();
    }
}
