package dev.inlay.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** JSON of users is limited only by the size of the body, not by defaults of the JSON library. */
class JsonTextTests {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\'',
            value = {
                "' {\"a\" : [1, \"b  \\\" c\"]} '|{\"a\":[1,\"b  \\\" c\"]}",
                "' 1.50 '|1.50",
                "12|12",
                "' \"t\" '|\"t\"",
                "true|true",
                "null|null"
            })
    void only_insignificant_white_space_is_removed(String document, String compact) {
        assertThat(compacted(document)).isEqualTo(compact);
    }

    @Test
    void long_strings_names_and_numbers_and_deep_nesting_are_accepted() {
        String text = "\"" + "a".repeat(20_000_001) + "\"";
        assertThat(compacted(text)).hasSameSizeAs(text);
        assertThat(JsonCodec.standard().<String>decode(text.getBytes(StandardCharsets.UTF_8), String.class))
                .hasSize(20_000_001);
        for (String document : new String[] {
            "9".repeat(100_000), "{\"" + "n".repeat(100_000) + "\":1}", "[".repeat(5_000) + "]".repeat(5_000)
        }) {
            assertThat(compacted(document)).isEqualTo(document);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "{", "text", "[1,]", "\"a"})
    void invalid_json_is_rejected(String document) {
        assertThatExceptionOfType(CodecException.class)
                .isThrownBy(() -> compacted(document))
                .withMessageContaining("not JSON");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "order-1", "a \"b\" \\ c", "tab\t\u0001\u007f", "größer", "\ud83d\ude00"})
    void text_becomes_a_json_string_and_back(String text) {
        byte[] json = JsonText.string(text);

        assertThat(json).isEqualTo(JsonCodec.standard().encode(text));
        assertThat(JsonText.text(json)).isEqualTo(text);
    }

    private static String compacted(String document) {
        return new String(JsonText.compact(document.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
    }
}
