package dev.inlay.internal.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.error.InlayException;
import dev.inlay.state.StoreSet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StateRequestsTests {

    static Stream<String> longValues() {
        return Stream.of(
                "\"" + "a".repeat(20_000_001) + "\"", "1".repeat(100_000), "[".repeat(5_000) + "]".repeat(5_000));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("longValues")
    void values_have_no_limit_of_their_own(String value) {
        byte[] body = ("[{\"key\":\"k\",\"value\":" + value + "}]").getBytes(StandardCharsets.UTF_8);
        List<StoreSet> saves = StateRequests.saves(body, "statestore", Map.of());
        assertThat(saves)
                .singleElement()
                .satisfies(save -> assertThat(save.value().bytes()).isEqualTo(value.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void a_parallelism_with_many_digits_is_rejected_immediately() {
        byte[] body = ("{\"keys\":[],\"parallelism\":" + "9".repeat(3_000_000) + "}").getBytes(StandardCharsets.UTF_8);
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> StateRequests.bulkGet(body))
                .withMessageContaining("parallelism");
    }
}
