package dev.inlay.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.CodecException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompactJsonTests {

    private static final String SAMPLE =
            "{\"a\":[1,-0,2.5e-3,1E+2,true,false,null,{},[]],\"ü€😀\":\"x\\\"\\u00e4\\n\\\\ ü€😀\",\"\":{\"b\":{\"c\":\"\"}},\"a\":10}";

    @ParameterizedTest
    @ValueSource(strings = {SAMPLE, "0", "-1.0", "[]", "null"})
    void compactValuesAreRecognized(String json) {
        assertThat(CompactJson.endOfValue(json.getBytes(UTF_8), 0)).isEqualTo(json.getBytes(UTF_8).length);
    }

    @Test
    void deepValuesAreLeftToJackson() {
        byte[] deep = ("[".repeat(5000) + "]".repeat(5000)).getBytes(UTF_8);

        assertThat(CompactJson.endOfValue(deep, 0)).isEqualTo(CompactJson.UNKNOWN);
        assertThat(JsonText.document(deep)).isEqualTo(deep);
    }

    /** A leading space makes Jackson do the work. */
    @Test
    void damagedDocumentsHaveTheSameResultAsWithJackson() {
        byte[] alphabet = "{}[]\":,\\-+.0129eEudtn \n".getBytes(UTF_8);
        Random random = new Random(1);
        int valid = 0;
        for (int round = 0; round < 20_000; round++) {
            byte[] json = SAMPLE.getBytes(UTF_8);
            for (int changes = 1 + random.nextInt(2); changes > 0; changes--) {
                json[random.nextInt(json.length)] =
                        random.nextInt(4) == 0 ? (byte) random.nextInt() : alphabet[random.nextInt(alphabet.length)];
            }
            json = random.nextInt(10) == 0 ? Arrays.copyOf(json, random.nextInt(json.length)) : json;
            byte[] spaced = new byte[json.length + 1];
            spaced[0] = ' ';
            System.arraycopy(json, 0, spaced, 1, json.length);

            assertThat(results(json)).as(new String(json, UTF_8)).isEqualTo(results(spaced));
            valid += CompactJson.endOfValue(json, 0) == json.length ? 1 : 0;
        }
        assertThat(valid).isGreaterThan(500);
    }

    private static List<String> results(byte[] json) {
        return List.of(
                orRefusal(() -> Arrays.toString(JsonText.document(json))),
                orRefusal(() -> JsonText.fields(json).entrySet().stream()
                        .map(field -> field.getKey() + Arrays.toString(field.getValue()))
                        .toList()
                        .toString()));
    }

    private static String orRefusal(Supplier<String> result) {
        try {
            return result.get();
        } catch (CodecException e) {
            return "refused";
        }
    }
}
