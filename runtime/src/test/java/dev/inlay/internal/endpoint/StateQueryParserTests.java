package dev.inlay.internal.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.state.StateQuery;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StateQueryParserTests {

    @Test
    void theNamesOfAQueryHaveAnyCase() {
        StateQuery query = read("""
                {"Filter":{"EQ":{"City":"Oslo"}},"Sort":[{"Key":"Name","Order":"DESC"}],"Page":{"Limit":2,"Token":"4"}}""");

        assertThat(query.filter()).isNotNull();
        assertThat(query).isEqualTo(read("""
                {"filter":{"EQ":{"City":"Oslo"}},"sort":[{"key":"Name","order":"DESC"}],"page":{"limit":2,"token":"4"}}"""));
    }

    private static StateQuery read(String json) {
        return new StateQueryParser(JsonCodec.standard()).read(json.getBytes(UTF_8), Map.of());
    }
}
