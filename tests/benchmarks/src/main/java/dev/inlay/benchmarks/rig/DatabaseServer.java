package dev.inlay.benchmarks.rig;

import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** A database server on which applications form a cluster. */
public interface DatabaseServer extends AutoCloseable {

    int port();

    /** Creates an empty database, and returns its JDBC URL. */
    String newDatabase(String prefix) throws IOException;

    /** Returns the properties of an application whose {@code DataSource} and cluster are in a database of this server. */
    List<String> clusterProperties(String jdbcUrl);

    /** Returns the folder with the jars that such an application needs beside the usual class path. */
    Path libraries(Settings settings);

    /** Returns the bytes that all databases have written to the write-ahead log so far. */
    long walBytes() throws IOException;

    /** Returns the server with the processes of its connections. */
    MeasuredProcess processes() throws IOException;

    /** Returns a proxy that delays each request, as a network does, and reports it. */
    default TcpProxy withLatency(Duration latency, Runnable onRequest) throws IOException {
        TcpProxy network = TcpProxy.to(port());
        network.alterRequests(bytes -> {
            onRequest.run();
            LockSupport.parkNanos(latency.toNanos());
            return bytes;
        });
        return network;
    }

    @Override
    void close() throws IOException;
}
