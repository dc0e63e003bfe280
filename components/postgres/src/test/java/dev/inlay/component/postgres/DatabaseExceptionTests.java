package dev.inlay.component.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.r2dbc.spi.R2dbcPermissionDeniedException;
import java.util.List;
import org.junit.jupiter.api.Test;

class DatabaseExceptionTests {

    @Test
    void a_wrong_password_is_permanent() {
        DatabaseException refusal = DatabaseException.of("db:5432", new R2dbcPermissionDeniedException("no", "28P01"));

        assertThat(DatabaseException.ofAll(List.of(refusal)).isPermanent()).isTrue();
    }

    @Test
    void a_read_only_server_is_retryable_and_a_missing_right_is_not() {
        assertThat(DatabaseException.of("db:5432", DatabaseException.readOnly()).isRetryable())
                .isTrue();
        assertThat(DatabaseException.of(
                                "db:5432", new R2dbcPermissionDeniedException("denied", DatabaseException.NO_RIGHT))
                        .isRetryable())
                .isFalse();
    }
}
