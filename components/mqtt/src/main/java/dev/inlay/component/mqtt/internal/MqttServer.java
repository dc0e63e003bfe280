package dev.inlay.component.mqtt.internal;

import com.hivemq.client.mqtt.MqttClientExecutorConfig;
import com.hivemq.client.mqtt.MqttClientSslConfig;
import com.hivemq.client.mqtt.MqttClientTransportConfig;
import com.hivemq.client.mqtt.MqttWebSocketConfig;
import com.hivemq.client.mqtt.mqtt3.Mqtt3Client;
import com.hivemq.client.mqtt.mqtt3.Mqtt3ClientBuilder;
import com.hivemq.client.mqtt.mqtt3.message.auth.Mqtt3SimpleAuth;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.identity.PemManagers;
import dev.inlay.internal.support.DetachedThreads;
import io.reactivex.schedulers.Schedulers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Sets up HiveMQ's client for the server of one component. */
final class MqttServer {

    private static final int CONNECT_SECONDS = 10;

    private final ServerUrl url;
    private final @Nullable MqttClientSslConfig tls;

    /** The client resolves host names on its event loop, and blocks for that. So each component has a thread of its own. */
    private final Executor eventLoop =
            work -> DetachedThreads.create(work, "inlay-mqtt").start();

    /** @throws InvalidComponentException if the certificates cannot be read */
    MqttServer(ServerUrl url, ComponentMetadata metadata) {
        this.url = url;
        this.tls = url.hasTls() ? tls(metadata) : null;
    }

    /** The client verifies the host name, too. */
    private static MqttClientSslConfig tls(ComponentMetadata metadata) {
        String certificate = metadata.find("clientCert");
        String key = metadata.find("clientKey");
        try {
            return MqttClientSslConfig.builder()
                    .trustManagerFactory(PemManagers.trust(metadata.find("caCert")))
                    .keyManagerFactory(certificate == null || key == null ? null : PemManagers.keys(certificate, key))
                    .build();
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new InvalidComponentException("metadata fields 'caCert', 'clientCert' or 'clientKey' cannot be read"
                    + " (expected: X.509 certificates and an unencrypted key, PEM)");
        }
    }

    Mqtt3ClientBuilder client(String clientId) {
        return Mqtt3Client.builder()
                .identifier(clientId)
                .simpleAuth(login())
                .transportConfig(MqttClientTransportConfig.builder()
                        .serverAddress(InetSocketAddress.createUnresolved(url.host(), url.port()))
                        .sslConfig(tls)
                        .webSocketConfig(webSocket())
                        .socketConnectTimeout(CONNECT_SECONDS, TimeUnit.SECONDS)
                        .mqttConnectTimeout(CONNECT_SECONDS, TimeUnit.SECONDS)
                        .build())
                .executorConfig(MqttClientExecutorConfig.builder()
                        .nettyExecutor(eventLoop)
                        .nettyThreads(1)
                        // Between two threads, messages would wait where their bytes are not counted.
                        .applicationScheduler(Schedulers.from(Runnable::run))
                        .build());
    }

    private @Nullable Mqtt3SimpleAuth login() {
        if (url.user().isEmpty()) {
            return null;
        }
        var login = Mqtt3SimpleAuth.builder().username(url.user());
        return url.password().isEmpty()
                ? login.build()
                : login.password(url.password().getBytes(StandardCharsets.UTF_8))
                        .build();
    }

    private @Nullable MqttWebSocketConfig webSocket() {
        return url.isWebSocket()
                ? MqttWebSocketConfig.builder()
                        .serverPath(url.path())
                        .queryString(url.query())
                        .build()
                : null;
    }
}
