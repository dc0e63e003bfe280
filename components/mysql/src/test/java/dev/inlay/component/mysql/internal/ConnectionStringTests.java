package dev.inlay.component.mysql.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.state.StateStore;
import dev.inlay.testkit.component.TestManifest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionStringTests {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "u:p@tcp(db:3307)/?a=b | u | p | db:3307",
                "u@server:p/@:?)@tcp(db)/ | u@server:p/@:?) | | db:3306",
                "u:p@tcp([::1]:1)/shop | u | p | [::1]:1",
                "u:p@/ | u | p | 127.0.0.1:3306",
                "u:p@(db:1)/ | u | p | db:1"
            })
    void login_and_address_are_read_as_the_go_driver_does(
            String text, String user, @Nullable String password, String address) {
        Dsn dsn = Dsn.parse(text);

        assertThat(dsn.user() + ":" + dsn.password()).isEqualTo(password == null ? user : user + ":" + password);
        assertThat(dsn).hasToString(address);
    }

    @Test
    void each_parameter_is_used_or_reported() {
        Dsn dsn =
                Dsn.parse("u@/?tls=preferred&timeout=2s&loc=Europe%2FParis&maxAllowedPacket=9&lc_messages=%27de_DE%27");

        ConnectionSettings settings = ConnectionSettings.of(dsn, "ca.pem", Duration.ofSeconds(20));

        assertThat(settings.tls()).isEqualTo(ConnectionSettings.Tls.UNVERIFIED);
        assertThat(settings.isTlsOptional()).isTrue();
        assertThat(settings.connectTimeout()).hasSeconds(2);
        assertThat(settings.maxPacket()).isEqualTo(9);
        assertThat(settings.variables()).containsExactly("lc_messages = 'de_DE'");
        assertThat(settings.ignored()).containsExactly("loc", "pemPath without tls=custom");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "connectionString | u:s3cret@tcp(db) | no slash",
                "connectionString | u:x/s3cret@tcp(db) | another form",
                "connectionString | mysql://u:s3cret@db:3306/shop | another form",
                "connectionString | u:s3cret@unix(/run/socket)/ | another network",
                "connectionString | u:s3cret@tcp(db:99999)/ | invalid port",
                "connectionString | u:s3cret@/?tls=custom | pemPath",
                "connectionString | u:s3cret@/?tls=yes | skip-verify",
                "connectionString | u:s3cret@/?timeout=soon | a duration",
                "connectionString | u:s3cret@/?serverPubKey=mine | serverPubKey",
                "connectionString | u:s3cret@/?wait_timeout=1%3BDO+1 | one value",
                "connectionString | u:s3cret@/other | different databases",
                "tableName | state`; DROP TABLE orders | tableName",
                "metadataTableName | a.b | metadataTableName",
                "schemaName | my`shop | schemaName"
            })
    void a_fault_is_named_without_the_password(String field, String value, String fault) {
        TestManifest manifest = TestManifest.of("state.mysql")
                .with("connectionString", "u:s3cret@/")
                .with("schemaName", "shop")
                .with(field, value);

        assertThatThrownBy(() -> manifest.create(StateStore.class))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContaining(fault)
                .hasMessageNotContaining("s3cret");
    }

    @ParameterizedTest
    @CsvSource({
        "tcp(localhost)/shop, OFF",
        "tcp(127.0.0.1)/shop, OFF",
        "tcp([::1])/shop, OFF",
        "tcp(127.example.com)/shop, UNVERIFIED",
        "tcp(db)/shop, UNVERIFIED",
        "tcp(db)/shop?tls=false, OFF"
    })
    void another_machine_needs_tls_by_default(String server, ConnectionSettings.Tls tls) {
        ConnectionSettings settings = ConnectionSettings.of(Dsn.parse("ann@" + server), null, Duration.ofSeconds(1));

        assertThat(settings.tls()).isEqualTo(tls);
        assertThat(settings.isTlsOptional()).isFalse();
    }
}
