package dev.inlay.internal.network.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Responses with unusual statuses, and their effect on the next request on the same connection. */
class RawStatusTests {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final HttpAppChannel channel =
            new HttpAppChannel(() -> URI.create("http://127.0.0.1:" + listener.getLocalPort()));

    RawStatusTests() throws IOException {
        start(() -> {
            while (true) {
                Socket client = listener.accept();
                start(() -> response(client));
            }
        });
    }

    @AfterEach
    void close() throws IOException {
        channel.close().block(LIMIT);
        listener.close();
    }

    private interface Task {
        void run() throws IOException;
    }

    private static void start(Task task) {
        Thread thread = new Thread(() -> {
            try {
                task.run();
            } catch (IOException ended) {
                // The test is over.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    /** Responds to {@code /103/200} with an interim and a final response, and keeps the connection open. */
    private static void response(Socket client) throws IOException {
        BufferedReader in =
                new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String path = line.split(" ")[1];
            while (!in.readLine().isEmpty()) {
                // header fields
            }
            StringBuilder response = new StringBuilder();
            for (String status : path.substring(1).split("/")) {
                boolean hasBody = !status.startsWith("1") && !status.equals("304");
                response.append("HTTP/1.1 ").append(status).append(" Whatever\r\n");
                response.append(hasBody ? "Content-Length: 3\r\n\r\n" + status : "\r\n");
            }
            client.getOutputStream().write(response.toString().getBytes(StandardCharsets.US_ASCII));
        }
    }

    private String call(String path) {
        InvokeResponse response =
                Objects.requireNonNull(channel.invoke(request(path)).block(LIMIT));
        byte[] body = response.body().toBytes(100).block(LIMIT);
        return response.status() + ":" + new String(Objects.requireNonNull(body), StandardCharsets.US_ASCII);
    }

    private static InvokeRequest request(String path) {
        return new InvokeRequest("app", "POST", path).withBody(MessageBody.empty());
    }

    @Test
    void everyStatusIsReturnedToItsOwnRequest() {
        for (int round = 0; round < 3; round++) {
            assertThat(call("101")).isEqualTo("101:");
            assertThat(call("102/200")).isEqualTo("200:200");
            assertThat(call("103/103/404")).isEqualTo("404:404");
            assertThat(call("304")).isEqualTo("304:");
            assertThat(call("505")).isEqualTo("505:505");
            assertThat(call("200")).isEqualTo("200:200");
        }
    }

    @Test
    void unreadBodiesDoNotAffectTheNextRequest() {
        for (String path : new String[] {"101", "102/200", "304", "505", "101", "200"}) {
            InvokeResponse response =
                    Objects.requireNonNull(channel.invoke(request(path)).block(LIMIT));
            response.body().release();
        }
        assertThat(call("200")).isEqualTo("200:200");
    }
}
