package dev.inlay.internal.network.app;

import dev.inlay.internal.app.AppOptions;
import dev.inlay.time.TimeSource;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslContextBuilder;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.netty.tcp.SslProvider.GenericSslContextSpec;
import reactor.netty.tcp.TcpClient;
import reactor.netty.tcp.TcpSslContextSpec;
import reactor.util.retry.Retry;

/** Waits for an application to listen on its port. Intervals and log lines are Dapr's. */
final class AppPort {

    private static final Logger LOG = LoggerFactory.getLogger(AppChannels.class);

    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);
    private static final int ATTEMPTS_PER_LOG_LINE = 100;

    private final AppOptions options;
    private final Mono<Void> connect;
    private final TimeSource time;

    AppPort(AppOptions options, TimeSource time) {
        this(options, connect(options), time);
    }

    /** @param connect completes if the port is open, fails if it is not */
    AppPort(AppOptions options, Mono<Void> connect, TimeSource time) {
        this.options = options;
        this.connect = connect;
        this.time = time;
    }

    /** Completes when the port is open. There is no timeout. */
    Mono<Void> awaitListening() {
        return Mono.defer(() -> {
            int port = options.port();
            LOG.info(
                    "The application is expected on port {} ({}). This will block until the app is listening on that port.",
                    port,
                    options.protocol().name().toLowerCase(Locale.ROOT));
            AtomicInteger attempts = new AtomicInteger();
            return connect.timeout(CONNECT_TIMEOUT, time.scheduler())
                    .doOnError(error -> {
                        if (attempts.incrementAndGet() % ATTEMPTS_PER_LOG_LINE == 0) {
                            LOG.info("waiting for application to listen on port {}", port);
                        }
                    })
                    .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, RETRY_DELAY).scheduler(time.scheduler()))
                    .doOnSuccess(done -> LOG.info("The application listens on port {}", port));
        });
    }

    private static Mono<Void> connect(AppOptions options) {
        TcpClient client = TcpClient.newConnection()
                .host(options.address())
                .port(options.port())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) CONNECT_TIMEOUT.toMillis());
        return (options.protocol().isSecure() ? secure(client) : client)
                .connect()
                .flatMap(connection -> {
                    connection.dispose();
                    return connection.onDispose();
                });
    }

    private static TcpClient secure(TcpClient client) {
        GenericSslContextSpec<SslContextBuilder> trustAll =
                TcpSslContextSpec.forClient().configure(HttpAppChannel::trustAnyCertificate);
        return client.secure(tls -> tls.sslContext(trustAll));
    }
}
