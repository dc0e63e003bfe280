package dev.inlay.internal.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.tracing.Tracer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import reactor.util.context.Context;

class NamedContextTests {

    private static final Map<Object, Object> VALUES = Map.of("a", "x&y = ö", "b", 7L, "c", -1, "d", new UUID(1, 2));

    /** A stored format: never change it. */
    private static final String STORED =
            "integer.c=-1&long.b=7&string.a=x%26y+%3D+%C3%B6&uuid.d=00000000-0000-0001-0000-000000000002";

    private final NamedContext context =
            new NamedContext(List.of(), List.of(), List.of("a", "b", "c", "d"), 2048, () -> Tracer.NOOP);

    @Test
    void named_values_are_stored_with_their_types() {
        assertThat(ContextText.write(context.capture(Context.of(VALUES).put("password", "secret"))))
                .isEqualTo(STORED);
    }

    @Test
    void only_named_values_are_restored() {
        Context restored = context.restore(
                ContextText.read(STORED + "&string.role=admin&mdc.user=ann&baggage.plan=gold"), Context.empty());

        assertThat(restored.stream()).containsExactlyInAnyOrderElementsOf(VALUES.entrySet());
    }

    @Test
    void a_value_of_another_type_is_refused_without_being_shown() {
        assertThatThrownBy(() -> context.capture(Context.of("a", List.of("secret"))))
                .hasMessageContainingAll("'a'", "String, Long, Integer or UUID")
                .hasMessageNotContaining("secret");
    }
}
