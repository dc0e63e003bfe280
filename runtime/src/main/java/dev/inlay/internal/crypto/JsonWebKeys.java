package dev.inlay.internal.crypto;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.OctetSequenceKey;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.JSONObjectUtils;
import dev.inlay.internal.file.TextFiles;
import java.io.IOException;
import java.security.Key;
import java.text.ParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A set of JSON Web Keys (RFC 7517). Each is parsed when it is used, so a faulty one does not affect the others. Immutable; blocks. */
public final class JsonWebKeys {

    private final Map<String, Map<String, Object>> keys;

    private JsonWebKeys(Map<String, Map<String, Object>> keys) {
        this.keys = keys;
    }

    /** Reads a set, or a single key. Null if the document is neither. */
    public static @Nullable JsonWebKeys parse(byte[] document) {
        Map<String, Object> set = object(document);
        if (set == null || !(set.containsKey("keys") || set.containsKey("kty"))) {
            return null;
        }
        Map<String, Map<String, Object>> keys = new HashMap<>();
        for (Object member : set.get("keys") instanceof List<?> list ? list : List.of(set)) {
            if (member instanceof Map<?, ?> key && key.get("kid") instanceof String id) {
                Map<String, Object> members = new HashMap<>();
                key.forEach((name, value) -> members.put(String.valueOf(name), value));
                keys.putIfAbsent(id, members);
            }
        }
        return new JsonWebKeys(keys);
    }

    /** @throws dev.inlay.crypto.UnusableKeyException if there is no valid key with this id */
    public LocalKey get(String id) {
        Map<String, Object> key = keys.get(id);
        if (key == null) {
            throw LocalKey.unusable(id, "is not in the key set (expected: the 'kid' of one of its keys)");
        }
        return convert(id, key);
    }

    static LocalKey parseKey(String name, byte[] document) {
        Map<String, Object> key = object(document);
        if (key == null || !key.containsKey("kty")) {
            throw LocalKey.unusable(name, "is no JSON Web Key (expected: one JSON object with the member 'kty')");
        }
        return convert(name, key);
    }

    /** The error is dropped, because it may quote the document. */
    private static @Nullable Map<String, Object> object(byte[] document) {
        try {
            return JSONObjectUtils.parse(TextFiles.decode(document));
        } catch (IOException | ParseException | RuntimeException e) {
            return null;
        }
    }

    private static LocalKey convert(String name, Map<String, Object> members) {
        try {
            JWK key = JWK.parse(members);
            if (key instanceof OctetSequenceKey symmetric) {
                Key secret = symmetric.toSecretKey("AES");
                return restricted(name, key, secret, secret);
            } else if (key instanceof RSAKey rsa) {
                return restricted(name, key, rsa.toRSAPublicKey(), rsa.toRSAPrivateKey());
            }
            throw LocalKey.unusable(name, "has the type '" + key.getKeyType() + "' (expected: 'oct' or 'RSA')");
        } catch (ParseException | JOSEException | IllegalArgumentException e) {
            throw LocalKey.unusable(name, "is no valid JSON Web Key: " + e.getMessage());
        }
    }

    private static LocalKey restricted(String name, JWK key, Key wrapping, @Nullable Key unwrapping) {
        return new LocalKey(
                name,
                wrapping,
                unwrapping,
                operation -> allows(key, operation),
                algorithm -> key.getAlgorithm() == null
                        || key.getAlgorithm().getName().equals(algorithm));
    }

    private static boolean allows(JWK key, String operation) {
        boolean isListed = key.getKeyOperations() == null
                || key.getKeyOperations().isEmpty()
                || key.getKeyOperations().stream()
                        .anyMatch(listed -> listed.identifier().equals(operation));
        return isListed && (key.getKeyUse() == null || key.getKeyUse().equals(KeyUse.ENCRYPTION));
    }
}
