package dev.inlay.aws.internal;

import dev.inlay.internal.component.ComponentCode;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import io.netty.util.concurrent.EventExecutor;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsAsyncClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.client.config.SdkAdvancedAsyncClientOption;
import software.amazon.awssdk.http.SdkHttpConfigurationOption;
import software.amazon.awssdk.http.async.SdkAsyncHttpClient;
import software.amazon.awssdk.http.nio.netty.NettyNioAsyncHttpClient;
import software.amazon.awssdk.http.nio.netty.SdkEventLoopGroup;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.utils.AttributeMap;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/** The credentials, threads and connections of one component, and the clients that use them. */
public final class AwsConnection {

    private static final int CALLS = 64;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final AwsSettings settings;
    private final CredentialSource source;
    private final SdkEventLoopGroup eventLoop;
    private final SdkAsyncHttpClient http;
    private final List<SdkAutoCloseable> owned = new CopyOnWriteArrayList<>();
    private volatile @Nullable AwsCredentials latest;

    /** Blocks. */
    AwsConnection(AwsSettings settings) {
        this.settings = settings;
        source = CredentialSource.choose(settings);
        // The SDK's shared group has two threads for each core, and takes two seconds to close.
        eventLoop = SdkEventLoopGroup.builder().numberOfThreads(2).build();
        http = NettyNioAsyncHttpClient.builder()
                .eventLoopGroup(eventLoop)
                // A download keeps its connection a moment longer than its permit, and a subscriber has no permit.
                .maxConcurrency(2 * CALLS)
                .connectionTimeout(CONNECT_TIMEOUT)
                .buildWithDefaults(AttributeMap.builder()
                        .put(SdkHttpConfigurationOption.TRUST_ALL_CERTIFICATES, settings.trustsAnyServer())
                        .build());
    }

    /** Builds a client, whose methods must be called through {@link #call}. Blocks. */
    public <B extends AwsClientBuilder<B, C> & AwsAsyncClientBuilder<B, C>, C extends SdkAutoCloseable> C client(
            B builder) {
        builder.httpClient(http)
                .region(Region.of(settings.region()))
                .credentialsProvider(credentials())
                // The mode "auto" of the environment would ask the metadata service of EC2.
                .defaultsMode(DefaultsMode.STANDARD)
                // Callers do not block, so they need no pool of 64 more threads.
                .asyncConfiguration(async ->
                        async.advancedOption(SdkAdvancedAsyncClientOption.FUTURE_COMPLETION_EXECUTOR, this::complete));
        URI endpoint = settings.endpoint();
        if (endpoint != null) {
            builder.endpointOverride(endpoint);
        }
        return own(builder.build());
    }

    /**
     * Completes a call after the event loop's present task. Within it, the SDK would take an error response for a cancellation, and close
     * a connection that the next call may have already. That call would then never end.
     */
    private void complete(Runnable completion) {
        for (EventExecutor loop : eventLoop.eventLoopGroup()) {
            if (loop.inEventLoop() && !loop.isShuttingDown()) {
                loop.execute(completion);
                return;
            }
        }
        completion.run();
    }

    /** Has the resource closed with this connection. */
    public <C extends SdkAutoCloseable> C own(C resource) {
        owned.add(resource);
        return resource;
    }

    /** Keeps calls from waiting for a connection, where the SDK would not limit their bytes. */
    public Limiter limiter(String name) {
        Limiter limiter = new Limiter(name, CALLS, QueueLimit.STANDARD);
        owned.add(limiter::close);
        return limiter;
    }

    /** Those that {@link #withCredentials} or {@link #call} got last. Never blocks, because a retry may ask on the event loop. */
    public AwsCredentialsProvider credentials() {
        return () -> Objects.requireNonNull(latest, "the call did not go through withCredentials");
    }

    /** Renews the credentials if they expire soon, and does the work, on a thread that may block. */
    public <T> Mono<T> withCredentials(Callable<T> work) {
        return SdkThreads.blocking(() -> {
            renewCredentials();
            return work.call();
        });
    }

    /** Calls a client. The SDK encodes and signs the request on the calling thread. */
    public <T> Mono<T> call(Supplier<CompletableFuture<T>> call) {
        return ComponentCode.future(AwsConnection.class, () -> {
            renewCredentials();
            return call.get();
        });
    }

    private void renewCredentials() {
        latest = source.resolve();
    }

    /** Blocks. */
    @SuppressWarnings("FutureReturnValueIgnored")
    void close() {
        owned.forEach(SdkAutoCloseable::close);
        http.close();
        source.resources().forEach(SdkAutoCloseable::close);
        // Connections that are closing still submit tasks.
        eventLoop.eventLoopGroup().shutdownGracefully(200, 2000, TimeUnit.MILLISECONDS);
    }

    /** Closes a connection that was never used, and waits for its threads, so that repeated attempts pile up no selectors. */
    void abandon() {
        owned.forEach(SdkAutoCloseable::close);
        http.close();
        source.resources().forEach(SdkAutoCloseable::close);
        eventLoop.eventLoopGroup().shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
