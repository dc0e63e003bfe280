package dev.inlay.services.azure;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.azure.data.tables.TableClient;
import com.azure.data.tables.TableClientBuilder;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import dev.inlay.azure.internal.AzureHttp;
import dev.inlay.testkit.internal.server.ServerPrograms;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Microsoft's emulator of Azure Storage, in memory. */
public final class Azurite {

    public static final String ACCOUNT = "tester";
    public static final String KEY = Base64.getEncoder().encodeToString("the key of the tester".getBytes(UTF_8));

    /** Longer than the JDK keeps a connection. With the default of 5, a write can meet a closing connection, and is not retried. */
    private static final String KEEP_ALIVE_SECONDS = "3600";

    private static @Nullable Azurite shared;

    private final List<Integer> ports = FreePorts.find(3);
    private final AtomicInteger names = new AtomicInteger();
    private final ChildProcess process;

    private Azurite(Path folder) {
        process = ChildProcess.start(
                List.of(
                        ServerPrograms.find("node"),
                        ServerPrograms.find("azurite"),
                        "--disableTelemetry",
                        "--inMemoryPersistence",
                        "--silent",
                        "--skipApiVersionCheck",
                        "--disableProductStyleUrl",
                        "--blobKeepAliveTimeout",
                        KEEP_ALIVE_SECONDS,
                        "--queueKeepAliveTimeout",
                        KEEP_ALIVE_SECONDS,
                        "--tableKeepAliveTimeout",
                        KEEP_ALIVE_SECONDS,
                        "--blobHost",
                        "127.0.0.1",
                        "--blobPort",
                        ports.get(0).toString(),
                        "--queueHost",
                        "127.0.0.1",
                        "--queuePort",
                        ports.get(1).toString(),
                        "--tableHost",
                        "127.0.0.1",
                        "--tablePort",
                        ports.get(2).toString()),
                Map.of("AZURITE_ACCOUNTS", ACCOUNT + ":" + KEY, "HOME", folder.toString()),
                folder.resolve("azurite.log"));
        process.awaitReady(() -> process.lines().stream()
                        .filter(line -> line.contains("successfully listening"))
                        .count()
                == 3);
    }

    /** It runs until the tests end. Tests need containers, queues and tables of their own. */
    public static synchronized Azurite shared() {
        if (shared == null) {
            try {
                shared = new Azurite(Files.createTempDirectory(
                        Files.createDirectories(Path.of("target").toAbsolutePath()), "azurite"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            Runtime.getRuntime().addShutdownHook(new Thread(shared.process::close));
        }
        return shared;
    }

    /** A new name that suits a container, a queue and a table. */
    public String newName() {
        return "test" + names.incrementAndGet();
    }

    /** The metadata of a component for this container. */
    public Map<String, String> container(String name) {
        return Map.of("accountName", ACCOUNT, "accountKey", KEY, "endpoint", url(0), "containerName", name);
    }

    public Map<String, String> queue(String name) {
        return Map.of(
                "accountName",
                ACCOUNT,
                "accountKey",
                KEY,
                "endpoint",
                url(1),
                "queueName",
                name,
                "pollingInterval",
                "100ms");
    }

    public Map<String, String> table(String name) {
        return Map.of(
                "accountName", ACCOUNT, "accountKey", KEY, "serviceURL", url(2) + "/" + ACCOUNT, "tableName", name);
    }

    String connectionString() {
        return "DefaultEndpointsProtocol=http;AccountName=%1$s;AccountKey=%2$s;BlobEndpoint=%3$s/%1$s;QueueEndpoint=%4$s/%1$s;TableEndpoint=%5$s/%1$s;"
                .formatted(ACCOUNT, KEY, url(0), url(1), url(2));
    }

    BlobContainerClient containerClient(String name) {
        return new BlobContainerClientBuilder()
                .connectionString(connectionString())
                .containerName(name)
                .httpClient(AzureHttp.client())
                .buildClient();
    }

    QueueClient queueClient(String name) {
        return new QueueClientBuilder()
                .connectionString(connectionString())
                .queueName(name)
                .httpClient(AzureHttp.client())
                .buildClient();
    }

    TableClient tableClient(String name) {
        return new TableClientBuilder()
                .connectionString(connectionString())
                .tableName(name)
                .httpClient(AzureHttp.client())
                .buildClient();
    }

    private String url(int service) {
        return "http://127.0.0.1:" + ports.get(service);
    }
}
