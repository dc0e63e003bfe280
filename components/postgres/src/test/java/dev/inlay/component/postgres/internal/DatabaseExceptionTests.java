package dev.inlay.component.postgres.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.component.LoginRefusedException;
import java.net.ConnectException;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseExceptionTests {

    @ParameterizedTest
    @CsvSource({
        "28P01, password authentication failed, true",
        "28000, role does not exist, true",
        "3D000, database does not exist, true",
        "08P01, SASL authentication failed, true",
        "08P01, no more connections allowed, false",
        "57P03, the database system is starting up, false"
    })
    void a_login_is_refused_if_all_hosts_refuse_it(String code, String message, boolean isRefusal) {
        DatabaseException failure = DatabaseException.of("db:5432", new SQLException(message, code));
        DatabaseException down = DatabaseException.of("other:5432", new ConnectException());

        assertThat(isRefusedLogin(failure)).isEqualTo(isRefusal);
        assertThat(isRefusedLogin(failure, failure)).isEqualTo(isRefusal);
        assertThat(isRefusedLogin(failure, down)).isFalse();
        assertThat(DatabaseException.ofAll(List.of(failure)).isPermanent()).isFalse();
    }

    private static boolean isRefusedLogin(DatabaseException... ofHosts) {
        return LoginRefusedException.isCauseOf(DatabaseException.ofAll(List.of(ofHosts)));
    }

    @ParameterizedTest
    @CsvSource({"25006, true", "08006, true", "57P01, true", "25P03, true", "25P02, false", "42501, false"})
    void a_read_only_server_and_a_lost_session_are_retryable(String code, boolean isRetryable) {
        assertThat(DatabaseException.of("db:5432", new SQLException("failed", code))
                        .isRetryable())
                .isEqualTo(isRetryable);
    }
}
