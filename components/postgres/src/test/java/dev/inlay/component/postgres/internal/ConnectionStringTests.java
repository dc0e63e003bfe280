package dev.inlay.component.postgres.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.InvalidComponentException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionStringTests {

    @Test
    void a_url_has_user_password_host_port_database_and_options() {
        assertThat(ConnectionString.parse(
                        "postgres://shop:p%40ss+1@db.example:6432/orders?sslmode=disable&connect_timeout=3"))
                .isEqualTo(Map.of(
                        "user", "shop",
                        "password", "p@ss+1",
                        "host", "db.example",
                        "port", "6432",
                        "dbname", "orders",
                        "sslmode", "disable",
                        "connect_timeout", "3"));
    }

    @Test
    void a_url_may_leave_out_all_but_the_host() {
        assertThat(ConnectionString.parse("postgresql://db")).isEqualTo(Map.of("host", "db"));
    }

    @Test
    void a_url_may_have_several_hosts_and_ipv6_addresses() {
        assertThat(ConnectionString.parse("postgres://u@one:1,[::1]:2/db"))
                .isEqualTo(Map.of("user", "u", "host", "one,::1", "port", "1,2", "dbname", "db"));
    }

    @Test
    void a_password_in_a_url_may_contain_an_at_sign_as_go_allows() {
        assertThat(ConnectionString.parse("postgres://u:p@ss@db"))
                .containsEntry("password", "p@ss")
                .containsEntry("host", "db");
    }

    @Test
    void pairs_may_be_quoted_and_have_spaces_around_the_equals_sign() {
        assertThat(ConnectionString.parse(" host=db  port = 5432 password='it\\'s a \\\\ secret' database=orders "))
                .isEqualTo(Map.of("host", "db", "port", "5432", "password", "it's a \\ secret", "dbname", "orders"));
    }

    @Test
    void a_value_without_quotes_may_contain_an_apostrophe() {
        assertThat(ConnectionString.parse("password=it's host=db")).isEqualTo(Map.of("password", "it's", "host", "db"));
    }

    @ParameterizedTest
    @CsvSource({
        "-c+search_path%3Dshop, -c search_path=shop",
        "-c+timezone%3DEtc/GMT+3+-c+jit%3Doff+--work-mem%3D8MB, -c timezone=Etc/GMT+3 -c jit=off --work-mem=8MB",
        "-c%20timezone%3DEtc/GMT+3, -c timezone=Etc/GMT+3"
    })
    void a_plus_between_the_words_of_options_is_a_space(String encoded, String options) {
        assertThat(ConnectionString.parse("postgres://db?password=a+-c+b&options=" + encoded))
                .containsEntry("options", options)
                .containsEntry("password", "a+-c+b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"secret", "mysql://u:secret@db", "host=db password='secret", "postgres://u:secret@db:x/y", "host"
            })
    void other_text_is_refused_without_showing_it(String text) {
        assertThatThrownBy(() -> ConnectionString.parse(text))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContaining("connectionString")
                .hasMessageNotContaining("secret");
    }
}
