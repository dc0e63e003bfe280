package dev.inlay.internal.crypto;

import dev.inlay.internal.file.TextFiles;
import dev.inlay.internal.identity.Pem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import javax.crypto.spec.SecretKeySpec;

/** Reads a key in any of the forms that Dapr reads: a JSON Web Key, PEM, base64, or raw bytes. Blocks. */
public final class KeyFiles {

    /** Random bytes of these sizes are a key, whatever they begin with. */
    private static final List<Integer> AES_KEY_SIZES = List.of(16, 24, 32);

    private static final Pattern LINE_BREAKS = Pattern.compile("[\r\n]");

    private KeyFiles() {}

    /**
     * @param fileName decides the form if it ends in {@code .json} or {@code .pem}
     * @throws dev.inlay.crypto.UnusableKeyException if the bytes are no key; the message does not contain them
     */
    public static LocalKey parse(String name, String fileName, byte[] content) throws GeneralSecurityException {
        boolean mayBeRaw = AES_KEY_SIZES.contains(content.length);
        String text = mayBeRaw ? new String(content, StandardCharsets.ISO_8859_1) : textOf(name, content);
        String file = fileName.toLowerCase(Locale.ROOT);
        if (text.isEmpty()) {
            throw LocalKey.unusable(name, "is empty");
        } else if (file.endsWith(".json") || (!mayBeRaw && text.startsWith("{"))) {
            return jsonWebKey(name, content);
        } else if (file.endsWith(".pem") || text.contains("-----BEGIN ")) {
            return LocalKey.of(name, pem(name, text));
        }
        return LocalKey.of(name, new SecretKeySpec(symmetric(text, content), "AES"));
    }

    private static LocalKey jsonWebKey(String name, byte[] content) {
        try {
            return JsonWebKeys.parseKey(name, content);
        } catch (NoClassDefFoundError e) {
            throw LocalKey.unusable(
                    name, "is a JSON Web Key (expected: the dependency com.nimbusds:nimbus-jose-jwt, to read it)");
        }
    }

    private static Key pem(String name, String text) {
        if (text.contains("BEGIN ENCRYPTED PRIVATE KEY") || text.contains("Proc-Type: 4,ENCRYPTED")) {
            throw LocalKey.unusable(
                    name, "is encrypted with a password (expected: a key without, as 'openssl pkey' writes it)");
        } else if (text.contains("BEGIN OPENSSH PRIVATE KEY")) {
            throw LocalKey.unusable(
                    name, "is in OpenSSH's format (expected: PEM, as 'ssh-keygen -p -m PKCS8' writes it)");
        }
        try {
            return text.contains("PRIVATE KEY-----") ? Pem.privateKey(text) : Pem.publicKey(text);
        } catch (IllegalArgumentException e) {
            throw LocalKey.unusable(name, "cannot be read: " + e.getMessage());
        }
    }

    /** As in Dapr, whatever can be base64 is base64. */
    private static byte[] symmetric(String text, byte[] raw) {
        String digits = LINE_BREAKS.matcher(text).replaceAll("");
        int end = digits.length();
        while (end > 0 && digits.charAt(end - 1) == '=') {
            end--;
        }
        for (Base64.Decoder alphabet : List.of(Base64.getDecoder(), Base64.getUrlDecoder())) {
            try {
                return end == 0 ? raw : alphabet.decode(digits.substring(0, end));
            } catch (IllegalArgumentException e) {
                // try the next alphabet
            }
        }
        return raw;
    }

    private static String textOf(String name, byte[] content) {
        try {
            return TextFiles.decode(content).strip();
        } catch (IOException e) {
            throw LocalKey.unusable(name, "is neither a raw key of 16, 24 or 32 bytes nor text in UTF-8");
        }
    }
}
