package dev.inlay.internal.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.StateQueryResult;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StateResponsesTests {

    /** A store that cannot filter by the key prefix has such a page if all its values belong to other applications. */
    @Test
    void anEmptyPageKeepsItsToken() {
        assertThat(StateResponses.found(new StateQueryResult(List.of(), "next", Map.of()))
                        .body()
                        .bufferedBytes())
                .asString()
                .isEqualTo("{\"results\":[],\"token\":\"next\"}");
        assertThat(StateResponses.found(new StateQueryResult(List.of(), null, Map.of()))
                        .status())
                .isEqualTo(204);
    }
}
