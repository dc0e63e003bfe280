package dev.inlay.internal.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestPathTests {

    @ParameterizedTest
    @CsvSource({
        "/v1.0/state/s/k, v1.0/state/s/k",
        "//v1.0//state/./s/k/, v1.0/state/s/k/",
        "/a/b/../c, a/c",
        "/../../a, a",
        "/a/.., ''",
        "/a/b/.., a/",
        "/a/b/., a/b/",
        "/.hidden/..two/three.., .hidden/..two/three..",
        "/a%2F%2e%2e%2Fb, a%2F%2e%2e%2Fb",
        "/v1.0/invoke/x/method/../../y, v1.0/invoke/x/method/y",
        "/v1.0/invoke/x/method/a/../../../y, v1.0/invoke/x/method/y",
        "/v1.0/invoke/http://h:1/method/../y, v1.0/invoke/http:/h:1/method/y",
        "/v1.0/invoke/../state/s/k, v1.0/state/s/k",
        "/v1.0/invoke/method/../y, v1.0/invoke/y",
        "/a b\"c, a%20b%22c",
        "/, ''",
        "'', ''",
    })
    void paths_are_normalized(String raw, String clean) {
        assertThat(RequestPath.normalize(raw)).isEqualTo(clean);
    }

    @Test
    void invalid_utf_8_is_encoded_byte_by_byte() {
        assertThat(RequestPath.normalize("/\u00c3\u00a9\u0001")).isEqualTo("%C3%A9%01");
    }

    @ParameterizedTest
    @CsvSource({"/a, true", "/%2F, true", "/a%zz, false", "/a%2, false", "/%, false", "/%%20, false"})
    void a_percent_sign_must_start_an_escape(String path, boolean wellFormed) {
        assertThat(RequestPath.isWellFormed(path)).isEqualTo(wellFormed);
    }

    @Test
    void normalized_paths_are_not_changed() {
        long seed = System.identityHashCode(this);
        Random random = new Random(seed);
        String alphabet = "ab./%2F\"é|:v1.0/invoke/method/";
        for (int round = 0; round < 20_000; round++) {
            StringBuilder raw = new StringBuilder("/");
            for (int i = random.nextInt(24); i > 0; i--) {
                raw.append(alphabet.charAt(random.nextInt(alphabet.length())));
            }
            String clean = RequestPath.normalize(raw.toString());
            assertThat(clean).as("%s, seed %d", raw, seed).doesNotContain("//").doesNotStartWith("/");
            assertThat(("/" + clean + "/")).as("%s, seed %d", raw, seed).doesNotContain("/../", "/./");
            assertThat(RequestPath.normalize(clean))
                    .as("%s, seed %d", raw, seed)
                    .isEqualTo(clean);
        }
    }
}
