package dev.inlay.services.mongodb;

import com.mongodb.reactivestreams.client.MongoClient;
import com.mongodb.reactivestreams.client.MongoClients;
import com.mongodb.reactivestreams.client.MongoCollection;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.server.ServerPrograms;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.bson.BsonDocument;
import org.bson.RawBsonDocument;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

/** A real mongod. Methods block. */
public final class MongoServer implements AutoCloseable {

    private final int port = FreePorts.find();
    private final Path folder;
    private final List<String> options;
    private final MongoClient client;
    private ChildProcess process;

    MongoServer(Path folder, String... options) throws IOException {
        this.folder = folder;
        this.options = List.of(options);
        Files.createDirectories(folder.resolve("data"));
        process = start();
        client = MongoClients.create("mongodb://" + host() + "/?directConnection=true");
    }

    /** A replica set of one member. */
    public static MongoServer replicaSet(Path folder) throws IOException {
        MongoServer server = new MongoServer(folder, "--replSet=rs0");
        server.command("admin", "{replSetInitiate: {_id: 'rs0', members: [{_id: 0, host: '" + server.host() + "'}]}}");
        server.awaitPrimary();
        return server;
    }

    private ChildProcess start() {
        List<String> command = new ArrayList<>(List.of(
                ServerPrograms.find("mongod"),
                "--dbpath=data",
                "--bind_ip=127.0.0.1",
                "--port=" + port,
                "--nounixsocket",
                "--quiet",
                "--wiredTigerCacheSizeGB=0.25",
                "--setParameter=diagnosticDataCollectionEnabled=false",
                "--setParameter=enableTestCommands=1",
                // Expired documents stay, as they do for up to a minute in production.
                "--setParameter=ttlMonitorEnabled=false"));
        command.addAll(options);
        ChildProcess started =
                ChildProcess.start(command, Map.of("HOME", folder.toString()), folder.resolve("mongod.log"));
        started.awaitReady(() -> {
            try (Socket socket = new Socket("127.0.0.1", port)) {
                return socket.isConnected();
            }
        });
        return started;
    }

    private void awaitPrimary() {
        process.awaitReady(() ->
                command("admin", "{hello: 1}").getBoolean("isWritablePrimary").getValue());
    }

    void stepDown() {
        command("admin", "{replSetStepDown: 600, force: true}");
    }

    void stepUp() {
        command("admin", "{replSetFreeze: 0}");
        awaitPrimary();
    }

    /** Kills it, and starts it with the same data. */
    void restart() {
        kill();
        process = start();
        Awaitility.await()
                .atMost(Calls.TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptions()
                .untilAsserted(this::awaitPrimary);
    }

    private void kill() {
        process.handle().destroyForcibly();
        process.close();
        FreePorts.awaitFree(port);
    }

    BsonDocument command(String database, String json) {
        return all(client.getDatabase(database).runCommand(BsonDocument.parse(json), BsonDocument.class))
                .get(0);
    }

    /** The collection that a manifest names by default. */
    MongoCollection<RawBsonDocument> documents() {
        return client.getDatabase("daprStore").getCollection("daprCollection", RawBsonDocument.class);
    }

    MongoCollection<BsonDocument> workflowIndex() {
        return client.getDatabase("daprStore").getCollection("daprCollection_workflows", BsonDocument.class);
    }

    static <T> List<T> all(Publisher<T> results) {
        return Objects.requireNonNull(Flux.from(results).collectList().block(Calls.TIMEOUT));
    }

    int port() {
        return port;
    }

    public String host() {
        return "127.0.0.1:" + port;
    }

    @Override
    public void close() {
        client.close();
        kill();
    }
}
