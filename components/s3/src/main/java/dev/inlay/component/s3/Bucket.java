package dev.inlay.component.s3;

import static dev.inlay.binding.BindingException.invalidRequest;

import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.http.ResponseBodies;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.async.AsyncRequestBody;
import software.amazon.awssdk.core.async.AsyncResponseTransformer;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.client.config.SdkAdvancedAsyncClientOption;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpConfigurationOption;
import software.amazon.awssdk.http.async.SdkAsyncHttpClient;
import software.amazon.awssdk.http.nio.netty.NettyNioAsyncHttpClient;
import software.amazon.awssdk.http.nio.netty.SdkEventLoopGroup;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3AsyncClient;
import software.amazon.awssdk.services.s3.S3AsyncClientBuilder;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.model.ListObjectsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsResponse;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;
import software.amazon.awssdk.utils.AttributeMap;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/** The clients of one bucket. */
final class Bucket {

    private static final int CONNECTIONS = 64;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Pattern PARENT = Pattern.compile("(^|/)\\.\\.(/|$)");

    private final String name;
    private final Limiter calls;
    private final AwsCredentialsProvider credentials;
    private final SdkEventLoopGroup eventLoop;
    private final SdkAsyncHttpClient http;
    private final S3AsyncClient client;
    private final S3Presigner presigner;

    /** Blocks. */
    Bucket(S3Settings settings) {
        name = settings.bucket;
        calls = new Limiter("the calls of bucket " + name, CONNECTIONS, QueueLimit.STANDARD);
        credentials = credentials(settings);
        // The SDK's shared group has two threads for each core, and takes two seconds to close.
        eventLoop = SdkEventLoopGroup.builder().numberOfThreads(2).build();
        http = NettyNioAsyncHttpClient.builder()
                .eventLoopGroup(eventLoop)
                // A download keeps its connection a moment longer than its permit.
                .maxConcurrency(2 * CONNECTIONS)
                .connectionTimeout(CONNECT_TIMEOUT)
                .buildWithDefaults(AttributeMap.builder()
                        .put(SdkHttpConfigurationOption.TRUST_ALL_CERTIFICATES, settings.flag("insecureSSL"))
                        .build());
        S3Configuration style = S3Configuration.builder()
                .pathStyleAccessEnabled(settings.flag("forcePathStyle"))
                .build();
        S3AsyncClientBuilder builder = S3AsyncClient.builder()
                .httpClient(http)
                .region(Region.of(settings.region))
                .credentialsProvider(credentials)
                .serviceConfiguration(style)
                // The mode "auto" of the environment would ask the metadata service of EC2.
                .defaultsMode(DefaultsMode.STANDARD)
                // Many compatible stores do not know the checksums in trailers that the SDK sends by default.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                // Callers do not block, so they need no pool of 64 more threads.
                .asyncConfiguration(async ->
                        async.advancedOption(SdkAdvancedAsyncClientOption.FUTURE_COMPLETION_EXECUTOR, Runnable::run));
        S3Presigner.Builder signing = S3Presigner.builder()
                .region(Region.of(settings.region))
                .credentialsProvider(credentials)
                .serviceConfiguration(style);
        if (settings.endpoint != null) {
            builder.endpointOverride(settings.endpoint);
            signing.endpointOverride(settings.endpoint);
        }
        try {
            client = builder.build();
            presigner = signing.build();
        } catch (RuntimeException e) {
            // As for an invalid region or ~/.aws/config. Each call tries again, and would leave its selectors open.
            http.close();
            eventLoop
                    .eventLoopGroup()
                    .shutdownGracefully(0, 0, TimeUnit.SECONDS)
                    .awaitUninterruptibly();
            throw e;
        }
    }

    private static AwsCredentialsProvider credentials(S3Settings settings) {
        String id = settings.text("accessKey");
        String secret = settings.text("secretKey");
        String token = settings.text("sessionToken");
        if (id.isEmpty()) {
            // A refresh in the background, because a retry may ask for credentials on the event loop.
            return DefaultCredentialsProvider.builder()
                    .asyncCredentialUpdateEnabled(true)
                    .build();
        }
        return StaticCredentialsProvider.create(
                token.isEmpty()
                        ? AwsBasicCredentials.create(id, secret)
                        : AwsSessionCredentials.create(id, secret, token));
    }

    /** @param size what the body holds in memory */
    Mono<PutObjectResponse> put(String key, PutObjectRequest.Builder request, AsyncRequestBody body, long size) {
        return limited(
                size,
                start(() ->
                        client.putObject(request.bucket(name).key(checked(key)).build(), body)));
    }

    Mono<byte[]> get(String key) {
        return limited(
                0,
                start(() -> client.getObject(
                                request -> request.bucket(name).key(checked(key)),
                                AsyncResponseTransformer.toPublisher()))
                        .flatMap(body -> ResponseBodies.read(Flux.from(body), Integer.MAX_VALUE)));
    }

    Mono<Void> delete(String key) {
        return limited(
                        0,
                        start(() -> client.deleteObject(
                                request -> request.bucket(name).key(checked(key)))))
                .then();
    }

    Mono<ListObjectsResponse> list(ListObjectsRequest.Builder request) {
        return limited(0, start(() -> client.listObjects(request.bucket(name).build())));
    }

    /** A URL from which anybody can get the object. */
    Mono<String> presign(String key, Duration validity) {
        return limited(0, blocking(() -> presigner
                .presignGetObject(signed -> signed.signatureDuration(validity)
                        .getObjectRequest(request -> request.bucket(name).key(checked(key))))
                .url()
                .toString()));
    }

    Mono<String> location(String key) {
        return blocking(() -> client.utilities()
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

    /** The SDK gets the credentials and signs on the calling thread. */
    private static <T> Mono<T> start(Supplier<CompletableFuture<T>> call) {
        return blocking(call::get)
                .doOnDiscard(CompletableFuture.class, unwanted -> unwanted.cancel(false))
                .flatMap(Mono::fromFuture);
    }

    private <T> Mono<T> limited(long bytes, Mono<T> call) {
        return calls.run(bytes, call)
                .onErrorMap(
                        SdkException.class,
                        error -> error instanceof NoSuchKeyException
                                ? invalidRequest("object not found")
                                : new IOException("bucket " + name + ": " + ErrorMessages.of(error), error));
    }

    /** The SDK finds its parts through the thread's class loader, which in the sidecar does not have them. */
    static <T> Mono<T> blocking(Callable<T> work) {
        return Mono.fromCallable(() -> {
                    Thread thread = Thread.currentThread();
                    ClassLoader before = thread.getContextClassLoader();
                    thread.setContextClassLoader(Bucket.class.getClassLoader());
                    try {
                        return work.call();
                    } finally {
                        thread.setContextClassLoader(before);
                    }
                })
                .subscribeOn(Schedulers.boundedElastic());
    }

    Mono<Void> close() {
        return blocking(() -> {
                    calls.close();
                    presigner.close();
                    client.close();
                    http.close();
                    if (credentials instanceof SdkAutoCloseable closeable) {
                        closeable.close();
                    }
                    // Connections that are closing still submit tasks.
                    return eventLoop.eventLoopGroup().shutdownGracefully(200, 2000, TimeUnit.MILLISECONDS);
                })
                .then();
    }
}
