package dev.inlay.component.postgres.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.TestManifest;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresBrokerFactoryTests {

    private static final TestManifest MANIFEST = TestManifest.of("pubsub.postgresql");

    @Test
    void fields_replace_parts_of_the_connection_string() {
        Map<String, String> fields = Map.of(
                "connectionString",
                "host=old port=5432 user=old dbname=orders",
                "host",
                "db",
                "port",
                "6432",
                "user",
                "shop");

        assertThat(address(fields)).isEqualTo("db:6432/orders");
    }

    @Test
    void a_connection_string_is_not_needed_beside_a_host() {
        assertThat(address(Map.of("host", "db", "database", "orders"))).isEqualTo("db/orders");
    }

    @ParameterizedTest
    @CsvSource({
        "tablePrefix, x; drop table y",
        "connectionString, postgres://db?sslmode=sometimes",
        "connectionString, postgres://db?connect_timeout=soon",
        "connectionString, port=5432",
        "connectionString, host=db/shop?socketFactory=x",
        "sslRootCert, /no/such/file",
        "connectionString, postgres://db?sslrootcert=system&sslmode=require",
        "connectionString, postgres://db?ssl_min_protocol_version=SSLv3",
        "connectionString, postgres://user:100%@db",
        "timeout, 0",
        "useAzureAD, true",
        "useAWSIAM, true",
    })
    void settings_that_cannot_work_are_refused_before_the_start(String field, String value) {
        assertThatThrownBy(() -> address(
                        field.equals("connectionString") ? Map.of(field, value) : Map.of("host", "db", field, value)))
                .isInstanceOf(InvalidComponentException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "channel_binding, always, require or prefer",
        "gssencmode, require, sslmode=verify-full",
        "sslcrl, revoked.pem, short lifetime",
        "sslcertmode, require, sslcert",
    })
    void a_protection_that_the_driver_lacks_is_refused_with_a_cure(String parameter, String value, String cure) {
        assertThatThrownBy(() -> address(Map.of("connectionString", "host=db " + parameter + "=" + value)))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContainingAll(parameter, cure);
    }

    @ParameterizedTest
    @CsvSource({
        "host=db, prefer",
        "requiressl=1, require",
        "ssl=true, require",
        "sslmode=require, require",
        "sslmode=require sslrootcert=ca.pem, verify-ca",
        "sslrootcert=system, verify-full",
    })
    void tls_is_as_strict_as_in_libpq(String parameters, String expected) {
        assertThat(ConnectionParameters.sslMode(ConnectionString.parse(parameters)))
                .isEqualTo(expected);
    }

    @Test
    void several_hosts_need_no_ports() {
        assertThat(address(Map.of("connectionString", "postgres://one,two/orders")))
                .startsWith("one,two");
    }

    private static String address(Map<String, String> fields) {
        return String.valueOf(MANIFEST.with(fields).create(MessageBroker.class).address());
    }
}
