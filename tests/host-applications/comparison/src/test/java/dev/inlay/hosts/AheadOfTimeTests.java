package dev.inlay.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.testkit.process.ChildProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Does what the goal {@code process-aot} of Spring Boot's plugin does, with the reactive host and its shop. */
@Tag("slow")
class AheadOfTimeTests {

    private static final String MAIN = "com.example.reactive.HostApplication";

    @TempDir
    Path folder;

    @Test
    void anApplicationIsProcessedWithoutServersAndThenUsesStateEventsActorsCallsAndSecrets() throws Exception {
        ClassPath plain = ClassPath.of("reactive").and(ClassPath.of("comparison"));
        Path secrets = folder.resolve("secrets.json");
        List<String> settings = List.of(
                "-Dinlay.app-id=shop",
                "-Dinlay.components.vault.type=secretstores.local.file",
                "-Dinlay.components.vault.metadata.secretsFile=" + secrets,
                "-Dspring.config.import=inlay:secrets:vault");

        ClassPath processed = process(plain, settings);

        Files.writeString(secrets, "{\"word\": \"sesame\"}");
        assertWorks(processed, settings, Stream.of("-Dspring.aot.enabled=true", "-Dinlay.outbox.enabled=false"));
    }

    private void assertWorks(ClassPath processed, List<String> settings, Stream<String> atRuntime) throws Exception {
        String[] options = Stream.concat(settings.stream(), atRuntime).toArray(String[]::new);
        Path home = Files.createTempDirectory(folder, "home");
        try (Application application = Application.start(processed, MAIN, home, options)) {
            assertThat(application.get("/state")).hasToString("{\"product\":\"tea\"}");
            assertThat(application.get("/event")).hasToString("{\"product\":\"milk\"}");
            assertThat(application.get("/actor")).hasToString("{\"items\":1}");
            assertThat(application.get("/call")).hasToString("{\"text\":\"sesame\"}");
            assertThat(application.process().lines())
                    .anyMatch(line -> line.contains("Starting AOT-processed"))
                    .anyMatch(line -> line.contains("has already chosen the beans: [inlay.outbox.enabled] "));
        }
    }

    /** The port of the web server is taken, and the state store is one that would never answer. */
    private ClassPath process(ClassPath classPath, List<String> settings) throws Exception {
        Path home = Files.createDirectory(folder.resolve("build"));
        Path sources = folder.resolve("sources");
        Path resources = folder.resolve("resources");
        Path classes = Files.createDirectory(folder.resolve("classes"));
        try (ServerSocketChannel taken = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0))) {
            int port = taken.socket().getLocalPort();
            List<String> command = Application.java(classPath, home);
            command.addAll(settings);
            command.addAll(List.of(
                    "-Dserver.address=127.0.0.1",
                    "-Dserver.port=" + port,
                    "-Dinlay.components.statestore.type=state.redis",
                    "-Dinlay.components.statestore.metadata.redisHost=127.0.0.1:" + port,
                    "org.springframework.boot.SpringApplicationAotProcessor",
                    MAIN,
                    sources.toString(),
                    resources.toString(),
                    classes.toString(),
                    "com.example",
                    "shop"));
            try (ChildProcess build =
                    ChildProcess.start(command, Map.of("HOME", home.toString()), folder.resolve("build.log"))) {
                build.handle().onExit().get(5, TimeUnit.MINUTES);
                // The last file that it writes.
                assertThat(resources.resolve("META-INF/native-image/com.example/shop/native-image.properties"))
                        .as(() -> String.join("\n", build.lines()))
                        .exists();
            }
            taken.configureBlocking(false);
            assertThat(taken.accept()).as("a connection to the state store").isNull();
            assertThat(home.resolve(".inlay")).doesNotExist();
        }
        ClassPath processed = new ClassPath(List.of(classes, resources)).and(classPath);
        compile(sources, processed, classes);
        return processed;
    }

    private static void compile(Path sources, ClassPath classPath, Path classes) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-parameters", "-d", classes.toString(), "-cp", classPath.toString()));
        try (Stream<Path> files = Files.walk(sources)) {
            files.filter(Files::isRegularFile).forEach(file -> arguments.add(file.toString()));
        }
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, output, output, arguments.toArray(String[]::new));
        assertThat(status).as(() -> output.toString(Charset.defaultCharset())).isZero();
    }
}
