package dev.inlay.services.mqtt;

import dev.inlay.testkit.binding.Restart;
import dev.inlay.testkit.internal.redis.TestCertificate;
import dev.inlay.testkit.internal.server.ServerPrograms;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A Mosquitto for the tests of a class, with one user. It keeps its sessions over a restart. */
public final class Mosquitto implements Restart, BeforeAllCallback, AfterAllCallback {

    private static final String PASSWORD = "p@ss+w/rd";
    private static final String ENCODED_PASSWORD = "p%40ss+w%2Frd";

    /** Of the server, and of its clients. */
    final TestCertificate certificate = TestCertificate.create();

    final int port = FreePorts.find();
    final int tlsPort = FreePorts.find();
    final int webSocketPort = FreePorts.find();
    private final String settings;
    private Path folder = Path.of("");
    private @Nullable ChildProcess process;

    /** @param settings lines of mosquitto.conf */
    public Mosquitto(String... settings) {
        this.settings = String.join("\n", settings);
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException, GeneralSecurityException {
        if (isNested(context)) {
            return;
        }
        folder = Files.createTempDirectory("mosquitto");
        Files.writeString(folder.resolve("passwords"), "shop:" + hashed(PASSWORD) + "\n");
        Files.writeString(folder.resolve("ca.pem"), certificate.authority());
        Files.writeString(folder.resolve("cert.pem"), certificate.certificate());
        Files.writeString(folder.resolve("key.pem"), certificate.key());
        Files.writeString(folder.resolve("mosquitto.conf"), """
                user %s
                password_file passwords
                persistence true
                set_tcp_nodelay true
                %s
                listener %d 127.0.0.1
                listener %d 127.0.0.1
                protocol websockets
                socket_domain ipv4
                listener %d 127.0.0.1
                cafile ca.pem
                certfile cert.pem
                keyfile key.pem
                require_certificate true
                """.formatted(
                        System.getProperty("user.name"), settings, port, webSocketPort, tlsPort));
        start();
    }

    private static boolean isNested(ExtensionContext context) {
        return context.getRequiredTestClass().isMemberClass();
    }

    private static String hashed(String password) throws GeneralSecurityException {
        String salt = "twelve bytes";
        byte[] hash = MessageDigest.getInstance("SHA-512").digest((password + salt).getBytes(StandardCharsets.UTF_8));
        Base64.Encoder base64 = Base64.getEncoder();
        return "$6$" + base64.encodeToString(salt.getBytes(StandardCharsets.UTF_8)) + "$" + base64.encodeToString(hash);
    }

    @Override
    public void start() {
        ChildProcess started = ChildProcess.start(
                List.of(ServerPrograms.find("mosquitto"), "-c", "mosquitto.conf"),
                Map.of(),
                folder.resolve("mosquitto.log"));
        process = started;
        started.awaitReady(() -> {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), tlsPort)) {
                return socket.isConnected();
            } catch (IOException notYet) {
                return false;
            }
        });
    }

    @Override
    public void stop() {
        if (process != null) {
            process.close();
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        if (isNested(context)) {
            return;
        }
        stop();
        try (var files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }

    public String url() {
        return url("tcp", "127.0.0.1", port);
    }

    String url(String scheme, String host, int otherPort) {
        return scheme + "://shop:" + ENCODED_PASSWORD + "@" + host + ":" + otherPort;
    }

    String urlWithPassword(String password) {
        return "tcp://shop:" + password + "@127.0.0.1:" + port;
    }
}
