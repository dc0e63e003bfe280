package dev.inlay.component.secretsmanager.internal;

import dev.inlay.aws.internal.AwsConnection;
import dev.inlay.aws.internal.AwsFailures;
import dev.inlay.internal.concurrent.Limiter;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerAsyncClient;
import software.amazon.awssdk.services.secretsmanager.model.GetSecretValueResponse;
import software.amazon.awssdk.services.secretsmanager.model.InvalidRequestException;
import software.amazon.awssdk.services.secretsmanager.model.ListSecretsResponse;
import software.amazon.awssdk.services.secretsmanager.model.ResourceNotFoundException;
import software.amazon.awssdk.services.secretsmanager.model.SecretListEntry;

/** The calls of Secrets Manager. The SDK retries those that are throttled. */
final class Secrets {

    private static final int MAX_PAGE = 100;

    private final AwsConnection connection;
    private final SecretsManagerAsyncClient client;
    private final Limiter calls;

    /** Blocks. */
    Secrets(AwsConnection connection) {
        this.connection = connection;
        this.client = connection.client(SecretsManagerAsyncClient.builder());
        this.calls = connection.limiter("the calls of Secrets Manager");
    }

    /** Empty if there is no such secret or version. */
    Mono<GetSecretValueResponse> read(String name, @Nullable String version, @Nullable String stage) {
        return calls.run(
                        name.length(),
                        connection.call(() -> client.getSecretValue(request ->
                                request.secretId(name).versionId(version).versionStage(stage))))
                .onErrorComplete(Secrets::isAbsent)
                .onErrorMap(error -> AwsFailures.of("secret '" + name + "'", error));
    }

    /** A deleted secret is an invalid request for as long as it can be restored. */
    private static boolean isAbsent(Throwable error) {
        return error instanceof ResourceNotFoundException
                || (error instanceof InvalidRequestException
                        && String.valueOf(error.getMessage()).matches("(?s).*marked (for deletion|deleted).*"));
    }

    Flux<String> names() {
        return page(null)
                .expand(page -> page.nextToken() == null ? Mono.empty() : page(page.nextToken()))
                .concatMapIterable(ListSecretsResponse::secretList, 1)
                .filter(secret -> secret.deletedDate() == null)
                .map(SecretListEntry::name);
    }

    private Mono<ListSecretsResponse> page(@Nullable String token) {
        return calls.run(
                        0,
                        connection.call(() -> client.listSecrets(
                                request -> request.maxResults(MAX_PAGE).nextToken(token))))
                .onErrorMap(error -> AwsFailures.of("the list of secrets", error));
    }
}
