package dev.inlay.internal.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class SettledIdsTests {

    private String server = "primary";
    private long lastId;
    private List<String> writers = List.of();
    private final SettledIds ids = new SettledIds(
            query -> Mono.just(Stream.concat(
                            Stream.of(server),
                            query.contains("pg_locks") ? writers.stream() : Stream.of(Long.toString(lastId)))
                    .collect(Collectors.joining(" "))),
            "outbox",
            "primary");

    private @Nullable Long advance(long drawn, String... current) {
        lastId = drawn;
        writers = List.of(current);
        return ids.advance().block();
    }

    @Test
    void an_id_is_settled_when_the_writers_of_its_time_have_ended_although_others_have_begun() {
        assertThat(advance(10, "a", "b")).isZero();
        assertThat(advance(20, "b", "c")).isZero();
        assertThat(advance(30, "c", "d")).isEqualTo(10);
        assertThat(advance(40, "e")).isEqualTo(30);
        assertThat(advance(50)).isEqualTo(50);
    }

    @Test
    void a_writer_has_not_ended_while_a_transaction_is_prepared() {
        assertThat(advance(10, "a")).isZero();
        assertThat(advance(20, "prepared")).isZero();
    }

    @Test
    void nothing_is_settled_after_a_restart_of_the_sequence_or_on_another_server() {
        assertThat(advance(10)).isEqualTo(10);
        assertThat(advance(1)).isNull();
        server = "promoted";
        assertThat(advance(20)).isNull();
    }
}
