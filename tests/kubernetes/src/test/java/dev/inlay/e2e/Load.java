package dev.inlay.e2e;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends POST requests until its input ends, and prints each failure. HTTP clients hide failures by retries, so this one
 * uses sockets. It is a single class file, which can be copied into a pod.
 *
 * <p>Arguments: pairs of {@code keep-alive} or {@code close}, and a URL.
 */
final class Load {

    private static final String ORDER = "{\"data\":{\"orderId\":1}}";
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int PAUSE_MILLIS = 25;

    private final String connection;
    private final URI url;
    private @Nullable Socket socket;
    private int accepted;

    private Load(String connection, URI url) {
        this.connection = connection;
        this.url = url;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Security.setProperty("networkaddress.cache.ttl", "0");
        ScheduledExecutorService threads = Executors.newScheduledThreadPool(arguments.length / 2);
        List<Load> clients = new ArrayList<>();
        for (int i = 0; i < arguments.length; i += 2) {
            Load client = new Load(arguments[i], URI.create(arguments[i + 1]));
            clients.add(client);
            var unused = threads.scheduleWithFixedDelay(client::send, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
        System.out.println("started");
        System.in.readAllBytes();
        threads.shutdown();
        threads.awaitTermination(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        clients.forEach(client -> System.out.println(client.accepted + " accepted: " + client));
    }

    private void send() {
        try {
            Socket open = socket == null ? connect() : socket;
            socket = null;
            if (exchange(open)) {
                socket = open;
            } else {
                open.close();
            }
        } catch (IOException | RuntimeException e) {
            System.out.println("FAILED " + this + ": " + e);
        }
    }

    /** Tries all addresses of the host, as browsers and curl do. */
    private Socket connect() throws IOException {
        IOException failure = null;
        for (InetAddress address : InetAddress.getAllByName(url.getHost())) {
            Socket opened = new Socket();
            try {
                opened.connect(new InetSocketAddress(address, url.getPort()), TIMEOUT_MILLIS);
                opened.setSoTimeout(TIMEOUT_MILLIS);
                return opened;
            } catch (IOException e) {
                opened.close();
                failure = e;
            }
        }
        throw new IOException(failure);
    }

    /** Returns whether the connection can be used again. */
    private boolean exchange(Socket open) throws IOException {
        String target = url.getRawPath() + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
        open.getOutputStream()
                .write(("POST " + target + " HTTP/1.1\r\nHost: " + url.getHost() + "\r\nConnection: " + connection
                                + "\r\nContent-Type: application/json\r\nContent-Length: " + ORDER.length() + "\r\n\r\n"
                                + ORDER)
                        .getBytes(StandardCharsets.ISO_8859_1));
        BufferedReader in =
                new BufferedReader(new InputStreamReader(open.getInputStream(), StandardCharsets.ISO_8859_1));
        String status = line(in);
        List<String> headers = new ArrayList<>();
        for (String header = line(in); !header.isEmpty(); header = line(in)) {
            headers.add(header.toLowerCase(Locale.ROOT));
        }
        String body = body(in, headers);
        if (status.startsWith("HTTP/1.1 2")) {
            accepted++;
        } else {
            System.out.println("FAILED " + this + ": " + status + " " + body);
        }
        return connection.equals("keep-alive") && !headers.contains("connection: close");
    }

    private static String body(BufferedReader in, List<String> headers) throws IOException {
        StringBuilder body = new StringBuilder();
        if (headers.contains("transfer-encoding: chunked")) {
            int size;
            do {
                size = Integer.parseInt(line(in), 16);
                read(in, size + "\r\n".length(), body);
            } while (size > 0);
        }
        for (String header : headers) {
            if (header.startsWith("content-length: ")) {
                read(in, Integer.parseInt(header.substring(header.indexOf(' ') + 1)), body);
            }
        }
        return body.toString();
    }

    private static void read(BufferedReader in, int count, StringBuilder text) throws IOException {
        for (int i = 0; i < count; i++) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the connection was closed within a body");
            }
            text.append((char) next);
        }
    }

    private static String line(BufferedReader in) throws IOException {
        String line = in.readLine();
        if (line == null) {
            throw new EOFException("the connection was closed without a response");
        }
        return line;
    }

    @Override
    public String toString() {
        return connection + " " + url;
    }
}
