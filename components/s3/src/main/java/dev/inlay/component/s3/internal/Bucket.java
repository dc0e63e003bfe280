package dev.inlay.component.s3.internal;

import static dev.inlay.binding.BindingException.invalidRequest;

import dev.inlay.aws.internal.AwsConnection;
import dev.inlay.aws.internal.SdkThreads;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.network.http.ResponseBodies;
import dev.inlay.internal.support.ErrorMessages;
import java.io.IOException;
import java.time.Duration;
import java.util.regex.Pattern;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import software.amazon.awssdk.core.async.AsyncRequestBody;
import software.amazon.awssdk.core.async.AsyncResponseTransformer;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3AsyncClient;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.model.ListObjectsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsResponse;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** The clients of one bucket. */
final class Bucket {

    private static final Pattern PARENT = Pattern.compile("(^|/)\\.\\.(/|$)");

    private final String name;
    private final Limiter calls;
    private final AwsConnection connection;
    private final S3AsyncClient client;
    private final S3Presigner presigner;

    /** Blocks. */
    Bucket(S3Settings settings, AwsConnection connection) {
        this.connection = connection;
        name = settings.bucket;
        calls = connection.limiter("the calls of bucket " + name);
        S3Configuration style = S3Configuration.builder()
                .pathStyleAccessEnabled(settings.flag("forcePathStyle"))
                .build();
        client = connection.client(S3AsyncClient.builder()
                .serviceConfiguration(style)
                // Many compatible stores do not know the checksums in trailers that the SDK sends by default.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED));
        S3Presigner.Builder signing = S3Presigner.builder()
                .region(Region.of(settings.aws.region()))
                .credentialsProvider(connection.credentials())
                .serviceConfiguration(style);
        if (settings.aws.endpoint() != null) {
            signing.endpointOverride(settings.aws.endpoint());
        }
        presigner = connection.own(signing.build());
    }

    /** @param size what the body holds in memory */
    Mono<PutObjectResponse> put(String key, PutObjectRequest.Builder request, AsyncRequestBody body, long size) {
        return limited(
                size,
                connection.call(() ->
                        client.putObject(request.bucket(name).key(checked(key)).build(), body)));
    }

    Mono<byte[]> get(String key) {
        return limited(
                0,
                connection
                        .call(() -> client.getObject(
                                request -> request.bucket(name).key(checked(key)),
                                AsyncResponseTransformer.toPublisher()))
                        .flatMap(body -> ResponseBodies.read(Flux.from(body), Integer.MAX_VALUE)));
    }

    Mono<Void> delete(String key) {
        return limited(
                        0,
                        connection.call(() -> client.deleteObject(
                                request -> request.bucket(name).key(checked(key)))))
                .then();
    }

    Mono<ListObjectsResponse> list(ListObjectsRequest.Builder request) {
        return limited(
                0, connection.call(() -> client.listObjects(request.bucket(name).build())));
    }

    /** A URL from which anybody can get the object. */
    Mono<String> presign(String key, Duration validity) {
        return limited(
                0,
                connection.withCredentials(() -> presigner
                        .presignGetObject(signed -> signed.signatureDuration(validity)
                                .getObjectRequest(
                                        request -> request.bucket(name).key(checked(key))))
                        .url()
                        .toString()));
    }

    Mono<String> location(String key) {
        return SdkThreads.blocking(() -> client.utilities()
                .getUrl(request -> request.bucket(name).key(key))
                .toString());
    }

    private static String checked(String key) {
        if (key.isEmpty()) {
            throw invalidRequest("required metadata 'key' missing");
        }
        // A proxy or a store that keeps files might resolve it, and reach another bucket.
        if (PARENT.matcher(key).find()) {
            throw invalidRequest("the key has the segment .. (expected: a key without it)");
        }
        return key;
    }

    private <T> Mono<T> limited(long bytes, Mono<T> call) {
        return calls.run(bytes, call)
                .onErrorMap(
                        SdkException.class,
                        error -> error instanceof NoSuchKeyException
                                ? invalidRequest("object not found")
                                : new IOException("bucket " + name + ": " + ErrorMessages.of(error), error));
    }
}
