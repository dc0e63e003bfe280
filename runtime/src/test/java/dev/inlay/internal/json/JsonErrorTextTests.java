package dev.inlay.internal.json;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Error messages for callers of the API do not contain Java types. */
class JsonErrorTextTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    [1]     | it is not a JSON object (line 1, column 1)
                    {"a":   | it is not valid JSON: Unexpected end-of-input
                    nothing | it is not valid JSON: Unrecognized token
                    """)
    void theErrorSaysThatAnObjectWasExpected(String json, String message) {
        assertThatExceptionOfType(CodecException.class)
                .isThrownBy(() -> JsonCodec.standard()
                        .decode(json.getBytes(StandardCharsets.UTF_8), new TypeRef<Map<String, Object>>() {}.type()))
                .withMessageStartingWith(message)
                .withMessageNotContaining("java.");
    }

    @ParameterizedTest
    @CsvSource(value = "{}", delimiter = '|')
    void theErrorSaysThatAListWasExpected(String json) {
        assertThatExceptionOfType(CodecException.class)
                .isThrownBy(() -> JsonCodec.standard()
                        .decode(json.getBytes(StandardCharsets.UTF_8), new TypeRef<List<Object>>() {}.type()))
                .withMessageStartingWith("it is not a JSON list");
    }
}
