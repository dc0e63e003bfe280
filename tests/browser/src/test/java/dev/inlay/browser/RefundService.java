package dev.inlay.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** The packaged order-service with the workflows of {@code Refunds.java}, which is compiled here because this module has no starter. */
final class RefundService {

    static final String STARTED = "The refunds have started";

    /** Of the dashboard that the application serves itself. */
    static final String TOKEN = "token-of-the-refunds";

    /** The tests count the failures of the job {@code nightly}, so the job must not come due while they run. */
    static final int NIGHTLY_HOUR =
            LocalTime.now(ZoneId.systemDefault()).plusHours(12).getHour();

    private static final List<String> SOURCES = List.of("Refunds.java", "Letters.java");
    private static final String PACKAGE = "dev/inlay/samples/order";

    private RefundService() {}

    /** Returns the template for {@code inlay run}. */
    static String build(Path folder, int port) throws IOException {
        Path jar = Files.copy(Samples.artifact("order-service/target/order-service.jar"), folder.resolve("app.jar"));
        try (FileSystem content = FileSystems.newFileSystem(jar, Map.of("noCompression", true))) {
            List<String> libraries = new ArrayList<>();
            for (Path library : filesIn(content.getPath("BOOT-INF/lib"))) {
                String name = library.getFileName().toString();
                if (name.startsWith("inlay-") || name.startsWith("spring-") || name.startsWith("react")) {
                    libraries.add(Files.copy(library, folder.resolve(name)).toString());
                }
            }
            for (Path library : dashboardLibraries()) {
                Files.copy(
                        library,
                        content.getPath("BOOT-INF/lib", library.getFileName().toString()));
            }
            for (String source : SOURCES) {
                compile(source, folder, libraries);
            }
            for (Path type : filesIn(folder.resolve(PACKAGE))) {
                Files.copy(
                        type,
                        content.getPath(
                                "BOOT-INF/classes", PACKAGE, type.getFileName().toString()));
            }
        }
        return """
            version: 1
            apps:
              - appID: returns
                appDirPath: %s
                appPort: %d
                command: ["java", "-XX:TieredStopAtLevel=1", "-jar", "app.jar", "--inlay.workflows.queues.audits.concurrency=1"]
                env:
                  MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE: health,inlaydashboard
                  MANAGEMENT_ENDPOINT_INLAYDASHBOARD_ACCESS: unrestricted
                  INLAY_API_ALLOW_ANONYMOUS: "true"
                  INLAY_DASHBOARD_ENABLED: "true"
                  INLAY_DASHBOARD_TOKEN: %s
                  NIGHTLY_HOUR: "%d"
            """.formatted(folder, port, TOKEN, NIGHTLY_HOUR);
    }

    private static List<Path> dashboardLibraries() {
        String version = System.getProperty("inlay.version");
        return Stream.concat(
                        Stream.of("spring/target/inlay-dashboard", "pages/target/inlay-dashboard-pages")
                                .map(name -> Samples.artifact("dashboard/" + name + "-" + version + ".jar")),
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                                .map(Path::of)
                                .filter(jar -> jar.getFileName()
                                        .toString()
                                        .matches("(thymeleaf|attoparser|unbescape|ognl|javassist)-.*")))
                .toList();
    }

    private static void compile(String name, Path folder, List<String> libraries) throws IOException {
        Path source = folder.resolve(name);
        try (InputStream text = Objects.requireNonNull(RefundService.class.getResourceAsStream("/" + name))) {
            Files.copy(text, source);
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        String classPath = String.join(File.pathSeparator, libraries);
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        errors,
                        errors,
                        "-proc:none",
                        "-encoding",
                        "UTF-8",
                        "-cp",
                        classPath,
                        "-d",
                        folder.toString(),
                        source.toString());
        assertThat(exitCode).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }
}
