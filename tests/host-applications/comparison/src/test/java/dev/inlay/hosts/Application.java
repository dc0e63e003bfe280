package dev.inlay.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** A Spring Boot application in a JVM of its own. */
record Application(ChildProcess process, int port) implements AutoCloseable {

    private static final int READ_MILLIS = 120_000;
    private static final String LOGIN =
            "Basic " + Base64.getEncoder().encodeToString("user:secret".getBytes(StandardCharsets.UTF_8));

    /** Returns when the application is ready. */
    static Application start(ClassPath classPath, String mainClass, Path folder, String... options) throws IOException {
        Path home = Files.createTempDirectory(folder, "home");
        int port = FreePorts.find();
        List<String> command = java(classPath, home);
        command.addAll(List.of(options));
        command.addAll(List.of(
                mainClass,
                "--server.address=127.0.0.1",
                "--server.port=" + port,
                "--logging.level.org.springframework.boot.availability=debug"));
        ChildProcess process = ChildProcess.start(command, Map.of("HOME", home.toString()), home.resolve("output.log"));
        process.awaitReady(() -> process.lines().stream().anyMatch(line -> line.endsWith("ACCEPTING_TRAFFIC")));
        return new Application(process, port);
    }

    /** The beginning of a command, to which the caller adds. */
    static List<String> java(ClassPath classPath, Path home) {
        return new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Duser.home=" + home,
                "-cp",
                classPath.toString()));
    }

    /** Also reads the body of an error, as that of a health endpoint that is down. */
    JsonNode get(String path) throws IOException {
        HttpURLConnection call = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
        call.setReadTimeout(READ_MILLIS);
        // Reactor Netty 1.2 can stop reading a connection on which a request closely follows a response.
        call.setRequestProperty("Connection", "close");
        call.setRequestProperty("Authorization", LOGIN);
        call.setRequestProperty("Accept", "application/json");
        try (InputStream body = call.getResponseCode() < 400 ? call.getInputStream() : call.getErrorStream()) {
            return new ObjectMapper().readTree(body);
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
