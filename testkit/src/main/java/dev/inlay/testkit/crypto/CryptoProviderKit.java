package dev.inlay.testkit.crypto;

import static dev.inlay.crypto.KeyWrapAlgorithm.A256KW;
import static dev.inlay.crypto.KeyWrapAlgorithm.RSA_OAEP_256;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.Component;
import dev.inlay.crypto.CryptoProvider;
import dev.inlay.crypto.KeyWrapAlgorithm;
import dev.inlay.crypto.UnusableKeyException;
import dev.inlay.testkit.component.ComponentRules;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.MGF1ParameterSpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.crypto.Cipher;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

/**
 * What every {@link CryptoProvider} promises. A provider's test extends this class and makes a provider with the keys of the kit.
 *
 * <p>Every test runs on a fresh provider.
 */
public abstract class CryptoProviderKit implements ComponentRules {

    // Section 4.6 of RFC 3394.
    private static final byte[] AES_KEY = hex("000102030405060708090A0B0C0D0E0F101112131415161718191A1B1C1D1E1F");
    private static final byte[] FILE_KEY = hex("00112233445566778899AABBCCDDEEFF000102030405060708090A0B0C0D0E0F");
    private static final byte[] WRAPPED =
            hex("28C9F404C4B810F4CBCCB35CFB87F8263F5786E2D80ED326CBC7F0E71A99F43BFB988B9B7A02DD21");

    private static final KeyPair RSA = rsa();
    private static final Map<String, KeyWrapAlgorithm> COMPLETE_KEYS = Map.of("aes", A256KW, "rsa", RSA_OAEP_256);

    private @Nullable CryptoProvider provider;

    /**
     * A provider that has exactly these keys. The kit calls {@code init} and {@code close} on it.
     *
     * @param keys AES keys, private and public RSA keys, by their names, which are small letters
     */
    protected abstract CryptoProvider createProvider(Map<String, Key> keys) throws Exception;

    /** How the provider names a key of the kit. */
    protected String keyName(String name) {
        return name;
    }

    @BeforeEach
    final void openProvider() throws Exception {
        CryptoProvider created = createProvider(Map.of(
                "aes", new SecretKeySpec(AES_KEY, "AES"),
                "other", new SecretKeySpec(FILE_KEY, "AES"),
                "short", new SecretKeySpec(AES_KEY, 0, 16, "AES"),
                "rsa", RSA.getPrivate(),
                "public", RSA.getPublic()));
        provider = created;
        await(created.init());
    }

    @AfterEach
    final void closeProvider() {
        if (provider != null) {
            await(provider.close());
        }
    }

    @Override
    public final Component component() {
        return provider();
    }

    /** The provider of the running test, initialised. */
    protected final CryptoProvider provider() {
        return Objects.requireNonNull(provider);
    }

    @Test
    void aes_key_wrap_is_that_of_the_standard() {
        assertThat(wrap("aes", A256KW)).isEqualTo(WRAPPED);
        assertThat(unwrap("aes", A256KW, WRAPPED)).isEqualTo(FILE_KEY);
    }

    @Test
    void rsa_uses_sha_256_for_the_mask_too() throws GeneralSecurityException {
        Cipher standard = Cipher.getInstance("RSA/ECB/OAEPPadding");
        standard.init(
                Cipher.DECRYPT_MODE,
                RSA.getPrivate(),
                new OAEPParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT));

        assertThat(standard.doFinal(wrap("rsa", RSA_OAEP_256))).isEqualTo(FILE_KEY);
    }

    @Test
    void a_public_key_wraps_what_only_the_private_key_unwraps() {
        byte[] wrapped = wrap("public", RSA_OAEP_256);

        assertThat(unwrap("rsa", RSA_OAEP_256, wrapped)).isEqualTo(FILE_KEY);
        assertThat(failureOf(provider().unwrapKey(keyName("public"), RSA_OAEP_256, wrapped)))
                .isInstanceOf(UnusableKeyException.class);
    }

    @Test
    void what_was_not_wrapped_with_the_key_unwraps_to_nothing_and_no_error_tells_why() {
        assertThat(unwrap("other", A256KW, WRAPPED)).isNull();
        COMPLETE_KEYS.forEach((name, algorithm) -> {
            byte[] wrapped = wrap(name, algorithm);
            byte[] changed = wrapped.clone();
            changed[changed.length - 1] ^= 1;
            byte[] largest = new byte[wrapped.length];
            Arrays.fill(largest, (byte) -1);
            for (byte[] wrong : List.of(changed, largest, new byte[1], Arrays.copyOf(wrapped, wrapped.length + 8))) {
                assertThat(unwrap(name, algorithm, wrong)).isNull();
            }
        });
    }

    @Test
    void a_key_that_is_missing_or_does_not_suit_the_algorithm_is_unusable() {
        Map.of("missing", A256KW, "short", A256KW, "rsa", A256KW, "aes", RSA_OAEP_256)
                .forEach((name, algorithm) -> {
                    assertThat(failureOf(provider().wrapKey(keyName(name), algorithm, FILE_KEY.clone())))
                            .isInstanceOf(UnusableKeyException.class)
                            .hasMessageContaining(name);
                    assertThat(failureOf(provider().unwrapKey(keyName(name), algorithm, WRAPPED)))
                            .isInstanceOf(UnusableKeyException.class);
                });
    }

    @Test
    void a_name_that_no_key_can_have_is_unusable() {
        for (String name : List.of("../aes", "a\0b", "aes?x", "a\r\nb", "/", "ü".repeat(5_000))) {
            assertThat(failureOf(provider().unwrapKey(keyName(name), A256KW, WRAPPED)))
                    .isInstanceOf(UnusableKeyException.class);
        }
    }

    @Test
    void many_keys_are_unwrapped_at_the_same_time() {
        List<byte[]> all = result(Flux.range(0, 16)
                .flatMap(number -> provider().unwrapKey(keyName("aes"), A256KW, WRAPPED))
                .collectList());

        assertThat(all).hasSize(16).allSatisfy(key -> assertThat(key).isEqualTo(FILE_KEY));
    }

    private byte[] wrap(String name, KeyWrapAlgorithm algorithm) {
        return result(provider().wrapKey(keyName(name), algorithm, FILE_KEY.clone()));
    }

    private byte @Nullable [] unwrap(String name, KeyWrapAlgorithm algorithm, byte[] wrapped) {
        return await(provider().unwrapKey(keyName(name), algorithm, wrapped));
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    private static KeyPair rsa() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
