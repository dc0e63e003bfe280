package dev.inlay.services.aws;

import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.secret.SecretStore;
import dev.inlay.services.aws.MotoServer.Reply;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.secret.SecretStoreKit;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerClient;

class SecretsManagerTests extends SecretStoreKit {

    /** The kit expects no other secrets, and Moto keeps them by region. */
    private static final String REGION = "eu-north-1";

    private static final AtomicBoolean IS_FILLED = new AtomicBoolean();

    @RegisterExtension
    final AwsFixture aws = new AwsFixture();

    private TestManifest manifest() {
        return aws.manifest("secretstores.aws.secretmanager");
    }

    @Override
    protected SecretStore createStore(Map<String, Map<String, String>> secrets) {
        if (!IS_FILLED.getAndSet(true)) {
            try (SecretsManagerClient client = aws.server.client(SecretsManagerClient.builder(), REGION)) {
                secrets.forEach((name, entries) -> client.createSecret(secret -> secret.name(name)
                        .secretString(new String(JsonCodec.standard().encode(entries), UTF_8))));
            }
        }
        return manifest()
                .with(Map.of("region", REGION, "multipleKeyValuesPerSecret", "true"))
                .create(SecretStore.class);
    }

    @Override
    protected SecretStore createEmptyStore() {
        return manifest().with("region", "eu-west-3").create(SecretStore.class);
    }

    @Test
    void a_secret_is_one_entry_by_default_and_its_versions_can_be_read_until_it_is_deleted() {
        SecretStore store = aws.open(manifest(), SecretStore.class);
        String name = MotoServer.newName("shop/db");
        try (SecretsManagerClient client = aws.server.client(SecretsManagerClient.builder())) {
            String first = client.createSecret(secret -> secret.name(name).secretString("old"))
                    .versionId();
            client.putSecretValue(secret -> secret.secretId(name).secretString("{\"a\": 1}"));

            assertThat(result(store.get(name, Map.of()))).isEqualTo(Map.of(name, "{\"a\": 1}"));
            assertThat(result(store.get(name, Map.of("version_id", first)))).isEqualTo(Map.of(name, "old"));
            assertThat(result(store.get(name, Map.of("version_stage", "AWSPREVIOUS"))))
                    .isEqualTo(Map.of(name, "old"));

            client.deleteSecret(secret -> secret.secretId(name));
            assertThat(result(store.get(name, Map.of()).hasElement())).isFalse();
        }
    }

    @Test
    void only_a_json_object_is_split_and_a_binary_secret_is_read_in_base64() {
        SecretStore store = aws.open(
                manifest().with(Map.of("multipleKeyValuesPerSecret", "true", "region", "eu-west-2")),
                SecretStore.class);
        try (SecretsManagerClient client = aws.server.client(SecretsManagerClient.builder(), "eu-west-2")) {
            client.createSecret(
                    secret -> secret.name("object").secretString("{\"port\": 5432, \"tls\": {\"on\": true}}"));
            client.createSecret(secret -> secret.name("broken").secretString("{no json"));
            client.createSecret(
                    secret -> secret.name("binary").secretBinary(SdkBytes.fromByteArray(new byte[] {0, -1})));
        }

        assertThat(result(store.getAll(Map.of())))
                .isEqualTo(Map.of(
                        "object", Map.of("port", "5432", "tls", "{\"on\":true}"),
                        "broken", Map.of("broken", "{no json"),
                        "binary", Map.of("binary", "AP8=")));
    }

    @Test
    void all_pages_are_read_despite_throttling_an_empty_page_and_a_secret_that_has_vanished() {
        AtomicBoolean isThrottled = new AtomicBoolean(true);
        aws.server.intercept((call, moto) -> {
            if (!call.action().equals("ListSecrets")) {
                return moto.get();
            } else if (call.body().contains("third")) {
                return isThrottled.getAndSet(false)
                        ? Reply.error(400, "ThrottlingException", "Rate exceeded")
                        : Reply.json(200, "{\"SecretList\": [{\"Name\": \"vanished\"}, {\"Name\": \"database\"}]}");
            }
            return Reply.json(
                    200,
                    call.body().contains("second")
                            ? "{\"SecretList\": [], \"NextToken\": \"third\"}"
                            : "{\"SecretList\": [{\"Name\": \"password\"}], \"NextToken\": \"second\"}");
        });

        assertThat(result(((SecretStore) component()).getAll(Map.of()))).containsOnlyKeys("password", "database");
    }

    @Test
    void an_error_does_not_show_the_session_token_that_aws_quotes() {
        aws.server.intercept((call, moto) -> Reply.error(
                400, "InvalidSignatureException", "The signature does not match.\\n\\nx-amz-security-token:t0ken"));

        assertThat(Throwables.getStackTrace(failureOf(((SecretStore) component()).get("password", Map.of()))))
                .contains("secret 'password'", "InvalidSignatureException")
                .doesNotContain("t0ken");
    }
}
