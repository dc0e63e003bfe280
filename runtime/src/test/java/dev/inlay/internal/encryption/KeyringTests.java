package dev.inlay.internal.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeyringTests {

    private static final String TEXT = "000102030405060708090a0b0c0d0e0f";
    private static final AesKey KEY = AesKey.of(TEXT);
    private static final Keyring KEYS = Keyring.of(KEY, List.of());
    private static final Keyring OTHERS = Keyring.of(AesKey.of("ff".repeat(32)), List.of());

    @Test
    void any_bytes_come_back_also_after_a_rotation_and_plain_ones_are_left_alone() {
        Random random = new Random(103);
        for (int length = 0; length < 100; length++) {
            byte[] value = new byte[length];
            random.nextBytes(value);
            assertThat(OTHERS.and(KEYS).decrypt(KEYS.encrypt(value))).isEqualTo(value);
            assertThat(KEYS.decrypt(value)).isSameAs(value);
            assertThat(KEYS.forReading().encrypt(value)).isSameAs(value);
        }
    }

    @Test
    void the_fingerprint_is_part_of_the_stored_format() {
        assertThat(KEY.fingerprint()).isEqualTo("inlay-key-0ebcbfba");
        assertThat(AesKey.of(" " + TEXT.toUpperCase(Locale.ROOT) + "\n")).hasToString(KEY.fingerprint());
    }

    @Test
    void a_missing_key_and_a_changed_value_are_told_apart_without_showing_a_key() {
        String stored = KEYS.encrypt("diagnosis");
        String changed = (stored.startsWith("A") ? "B" : "A") + stored.substring(1);

        assertThatThrownBy(() -> OTHERS.decrypt(stored))
                .hasMessageContainingAll(KEY.fingerprint(), "inlay.encryption.other-keys")
                .hasMessageNotContainingAny(TEXT, "ffff".repeat(4));
        assertThatThrownBy(() -> KEYS.decrypt(changed)).hasMessageContaining("was changed");
        assertThat(OTHERS.decryptIfPossible(stored)).isEqualTo(stored);
    }

    @Test
    void only_equal_values_of_one_subject_have_equal_ciphertexts() {
        byte[] value = "diagnosis".getBytes(UTF_8);

        assertThat(KEYS.encryptRepeatably("a", value))
                .isEqualTo(KEYS.encryptRepeatably("a", value))
                .isNotEqualTo(KEYS.encryptRepeatably("b", value));
        assertThat(KEYS.encrypt(value)).isNotEqualTo(KEYS.encrypt(value));
    }

    /** Written by daprd 1.18.3. */
    @Test
    void a_value_that_names_a_secret_is_read_with_the_same_key_from_a_property() {
        byte[] stored = "aYCe29iDK69S6PdaZpJ9/wXV1Eh1G/+n50SWTQpw1hOqSw==||state-key".getBytes(UTF_8);

        assertThat(OTHERS.and(KEYS).decryptOrNull(Ciphertext.parse(stored)))
                .asString()
                .isEqualTo("value1");
    }
}
