package dev.inlay.services.s3;

import dev.inlay.testkit.binding.Restart;
import dev.inlay.testkit.internal.redis.TestCertificate;
import dev.inlay.testkit.internal.server.ServerPrograms;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** SeaweedFS with the bucket {@code kit}. Its S3 gateway is a process of its own, which restarts much faster than the storage. */
public final class SeaweedServer implements Restart {

    public static final String ACCESS_KEY = "tester";
    public static final String SECRET_KEY = "secret-of-the-tester";

    private static @Nullable SeaweedServer shared;

    private final Path folder;
    private final List<Integer> ports = FreePorts.find(9);
    private final ChildProcess storage;
    private ChildProcess gateway;

    private SeaweedServer(Path folder) throws IOException {
        this.folder = folder;
        TestCertificate certificate = TestCertificate.create();
        Files.writeString(folder.resolve("cert.pem"), certificate.certificate());
        Files.writeString(folder.resolve("key.pem"), certificate.key());
        Files.writeString(folder.resolve("s3.json"), """
                {"identities": [{"name": "tester", "actions": ["Admin", "Read", "Write", "List", "Tagging"],
                  "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
                """.formatted(ACCESS_KEY, SECRET_KEY));
        storage = weed(
                "server",
                "-dir=.",
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=64",
                "-master.port=" + ports.get(0),
                "-master.port.grpc=" + ports.get(1),
                "-volume.port=" + ports.get(2),
                "-volume.port.grpc=" + ports.get(3),
                "-volume.max=32",
                "-volume.minFreeSpace=1MiB",
                "-filer",
                "-filer.localSocket=filer.sock",
                "-filer.port=" + ports.get(4),
                "-filer.port.grpc=" + ports.get(5));
        storage.awaitReady(() -> status("GET", "http://127.0.0.1:" + ports.get(0) + "/dir/assign?collection=kit") == 200
                && status("POST", "http://127.0.0.1:" + ports.get(4) + "/buckets/kit/") == 201);
        gateway = startGateway();
        // Version 4.18 takes no writes for 15 seconds after its first volume, which must not count for the timeout of a
        // test.
        storage.awaitReady(() -> status("PUT", "http://127.0.0.1:" + ports.get(4) + "/buckets/kit/ready") == 201);
    }

    /** It runs until the tests end, because a start takes many seconds. Tests need keys of their own. */
    public static synchronized SeaweedServer shared() throws IOException {
        if (shared == null) {
            Path target = Files.createDirectories(Path.of("target").toAbsolutePath());
            shared = new SeaweedServer(Files.createTempDirectory(target, "seaweed"));
            Runtime.getRuntime().addShutdownHook(new Thread(shared::close));
        }
        return shared;
    }

    private ChildProcess startGateway() {
        ChildProcess started = weed(
                "s3",
                "-filer=127.0.0.1:" + ports.get(4) + "." + ports.get(5),
                "-config=s3.json",
                "-ip.bind=127.0.0.1",
                "-localSocket=s3.sock",
                "-cert.file=cert.pem",
                "-key.file=key.pem",
                "-port=" + ports.get(6),
                "-port.grpc=" + ports.get(7),
                "-port.https=" + ports.get(8),
                "-port.iceberg=0");
        started.awaitReady(() -> status("GET", "http://" + address() + "/healthz") == 200);
        return started;
    }

    private ChildProcess weed(String role, String... options) {
        List<String> command = new ArrayList<>(List.of(ServerPrograms.find("weed"), "-logtostderr", role));
        command.addAll(List.of(options));
        return ChildProcess.start(
                command, Map.of("HOME", folder.toString(), "TMPDIR", folder.toString()), folder.resolve(role + ".log"));
    }

    private static int status(String method, String url) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection();
        try {
            connection.setRequestMethod(method);
            connection.setReadTimeout(30_000);
            if (method.equals("PUT")) {
                connection.setDoOutput(true);
                connection.getOutputStream().write(1);
            }
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    public String address() {
        return "127.0.0.1:" + ports.get(6);
    }

    /** With a certificate that nobody trusts. */
    String tlsAddress() {
        return "127.0.0.1:" + ports.get(8);
    }

    @Override
    public void stop() {
        kill(gateway);
    }

    @Override
    public void start() {
        ports.subList(6, 9).forEach(FreePorts::awaitFree);
        gateway = startGateway();
    }

    private void close() {
        kill(gateway);
        kill(storage);
        // No option moves these sockets.
        for (String name :
                List.of("master-grpc-" + ports.get(1), "volume-grpc-" + ports.get(3), "filer-grpc-" + ports.get(5))) {
            try {
                Files.deleteIfExists(Path.of("/tmp/seaweedfs-" + name + ".sock"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** An orderly end takes ten seconds. */
    private static void kill(ChildProcess process) {
        process.handle().destroyForcibly();
        process.close();
    }
}
