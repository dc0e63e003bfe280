package dev.inlay.internal.network.api;

import dev.inlay.crypto.DataCipher;
import dev.inlay.crypto.EncryptOptions;
import dev.inlay.crypto.KeyWrapAlgorithm;
import dev.inlay.error.CryptoError;
import dev.inlay.error.InlayException;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Converts the options of an encryption as both APIs have them. An option that is not set is empty. */
public final class CryptoOptions {

    private CryptoOptions() {}

    /** @throws InlayException if an algorithm is unknown */
    public static EncryptOptions of(
            String keyName, String algorithm, String cipher, String decryptionKeyName, boolean omitsKeyName) {
        KeyWrapAlgorithm wrapping = switch (algorithm.toUpperCase(Locale.ROOT)) {
            case "AES" -> KeyWrapAlgorithm.A256KW;
            case "RSA" -> KeyWrapAlgorithm.RSA_OAEP_256;
            default -> find("Algorithm", algorithm, KeyWrapAlgorithm.values(), KeyWrapAlgorithm::standardName);
        };
        EncryptOptions options = EncryptOptions.of(keyName, wrapping);
        if (!cipher.isEmpty()) {
            options = options.withCipher(find("Cipher", cipher, DataCipher.values(), DataCipher::standardName));
        }
        if (omitsKeyName) {
            return options.withoutDecryptionKeyName();
        }
        return decryptionKeyName.isEmpty() ? options : options.withDecryptionKeyName(decryptionKeyName);
    }

    private static <T> T find(String option, String value, T[] all, Function<T, String> nameOf) {
        String name = value.toUpperCase(Locale.ROOT);
        return Arrays.stream(all)
                .filter(each -> nameOf.apply(each).equals(name))
                .findFirst()
                .orElseThrow(() -> InlayException.of(
                        CryptoError.INVALID_REQUEST,
                        "option " + option + " is not valid: " + option.toLowerCase(Locale.ROOT) + " " + name
                                + " is not supported (expected: one of "
                                + Arrays.stream(all).map(nameOf).collect(Collectors.joining(", ")) + ")"));
    }
}
