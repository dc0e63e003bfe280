package dev.inlay.spring.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.spring.EncryptionProperties;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationKeysTests {

    private static final String KEY = "0f".repeat(32);

    @ParameterizedTest
    @CsvSource({
        "'', is empty",
        "${KEY}, a variable that is not set",
        "correct horse, has no valid key",
        "0f0f0f, has no valid key"
    })
    void an_invalid_key_is_refused_without_being_shown(String key, String problem) {
        assertThatThrownBy(() -> ApplicationKeys.of(new EncryptionProperties(key, List.of(), List.of(), true)))
                .hasMessageContainingAll("inlay.encryption.key", problem, "openssl rand -hex 32")
                .hasMessageNotContainingAny("horse", "0f0f");
        assertThatThrownBy(() -> ApplicationKeys.of(new EncryptionProperties(KEY, List.of(key), List.of(), true)))
                .hasMessageContainingAll("inlay.encryption.other-keys", problem);
    }

    @Test
    void a_key_from_a_file_may_end_with_a_line_break_and_is_never_printed() {
        EncryptionProperties properties = new EncryptionProperties(KEY + "\r\n", List.of(KEY), List.of(), true);

        assertThat(ApplicationKeys.of(properties).encrypts()).isTrue();
        assertThat(properties + " " + ApplicationKeys.of(properties)).doesNotContain("0f0f0f0f0f");
    }
}
