package dev.inlay.component.mongodb.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoClientSettings;
import com.mongodb.ReadConcern;
import com.mongodb.connection.ClusterConnectionMode;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.testkit.component.TestManifest;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MongoMetadataTests {

    private static MongoMetadata metadata(Map<String, String> fields) {
        return MongoMetadata.of(TestManifest.of("state.mongodb").with(fields).context());
    }

    @Test
    void the_defaults_are_those_of_dapr_but_for_the_write_concern() {
        MongoMetadata metadata = metadata(Map.of("host", "db:27017"));
        MongoClientSettings settings = metadata.settings();

        assertThat(metadata.namespace().getFullName()).isEqualTo("daprStore.daprCollection");
        assertThat(settings.getWriteConcern().asDocument().toJson())
                .isEqualTo("{\"w\": \"majority\", \"wtimeout\": 5000, \"j\": true}");
        assertThat(settings.getReadConcern()).isEqualTo(ReadConcern.LOCAL);
        assertThat(settings.getClusterSettings().getMode()).isEqualTo(ClusterConnectionMode.MULTIPLE);
    }

    @Test
    void optionsOfTheConnectionStringApplyUnlessAFieldIsSet() {
        MongoClientSettings settings = metadata(Map.of(
                        "connectionString", "mongodb://db/?connect=direct&w=majority&readConcernLevel=available",
                        "readconcern", "majority"))
                .settings();

        assertThat(settings.getClusterSettings().getMode()).isEqualTo(ClusterConnectionMode.SINGLE);
        assertThat(settings.getWriteConcern().getWString()).isEqualTo("majority");
        assertThat(settings.getReadConcern()).isEqualTo(ReadConcern.MAJORITY);
    }

    @ParameterizedTest
    @CsvSource({"a+b, a+b", "p%40ss, p@ss", "p@ss:/%40, p@ss:/%40", "100%, 100%"})
    void aPasswordMeansWhatItDoesInDapr(String written, String meant) {
        MongoMetadata metadata = metadata(Map.of("host", "a:1,b:2", "username", "shop", "password", written));

        assertThat(Objects.requireNonNull(metadata.settings().getCredential()).getPassword())
                .isEqualTo(meant.toCharArray());
        assertThat(metadata.toString()).contains("a:1,b:2").doesNotContain(written);
    }

    @ParameterizedTest
    @CsvSource({
        "connectionString, mongodb://shop:s3cret/x@db, connection string",
        "connectionString, mongodb://shop:s3cret?x@db, connection string",
        "connectionString, mongodb://shop:s3cret:x@db, connection string",
        "connectionString, postgres://shop:s3cret@db, connection string",
        "params, tlsCertificateKeyFilePassword=s3cret, not supported",
        "params, maxPoolSize=many, maxpoolsize",
        "server, db.example.com, mutually exclusive",
        "databaseName, a/b, databaseName",
        "writeConcern, 0, writeConcern",
        "operationTimeout, 0s, operationTimeout"
    })
    void aWrongFieldIsRefusedWithoutItsSecret(String field, String value, String cause) {
        assertThatThrownBy(() -> metadata(Map.of("host", "db", field, value)))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining("s3cret");
    }
}
