package dev.inlay.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.spring.internal.sql.JdbcSql;
import dev.inlay.spring.internal.sql.R2dbcSql;
import io.r2dbc.spi.ConnectionFactories;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class NamedStatementsTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    static Stream<NamedStatements> drivers() {
        return Stream.of(
                new NamedStatements(new JdbcSql(new JdbcTemplate(new DriverManagerDataSource("jdbc:h2:mem:")))),
                new NamedStatements(new R2dbcSql(ConnectionFactories.get("r2dbc:h2:mem:///named"))));
    }

    @ParameterizedTest
    @MethodSource("drivers")
    void a_name_can_repeat_or_stand_for_a_list_but_not_in_literals_comments_and_casts(NamedStatements statements) {
        String query = "SELECT ':a?' AS note, x::SMALLINT AS n /* :b */ FROM SYSTEM_RANGE(1, 9)"
                + " WHERE x IN (:ids) AND x <> :id AND x + 1 <> :id ORDER BY x -- :c";
        Map<String, ?> values = Map.of("ids", List.of(1L, 2L, 3L, 4L), "id", 3L);

        assertThat(statements
                        .query(query, values, row -> row.text("note") + row.number("n"))
                        .block(LIMIT))
                .containsExactly(":a?1", ":a?4");
    }

    @ParameterizedTest
    @MethodSource("drivers")
    void a_failure_is_translated_and_names_the_statement(NamedStatements statements) {
        String delete = "DELETE FROM missing WHERE id = :id";

        assertThatExceptionOfType(InvalidDataAccessResourceUsageException.class)
                .isThrownBy(() -> statements.update(delete, Map.of("id", 1)).block(LIMIT))
                .withMessageContaining("[DELETE FROM missing WHERE id = ?]");
        assertThatExceptionOfType(InvalidDataAccessApiUsageException.class)
                .isThrownBy(() -> statements.update(delete, Map.of()).block(LIMIT))
                .withMessageContaining("'id'");
    }
}
