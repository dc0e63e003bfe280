package dev.inlay.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.releases.Application.Compiled;
import dev.inlay.testkit.process.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The samples and the examples in the guides of each release run with the libraries of the working tree. */
class SampleTests {

    /** Compiled against the working tree, most programs get the same class files again. Those need not run twice. */
    private static final Set<String> PASSED = new HashSet<>();

    @TempDir
    Path home;

    static Stream<Arguments> releases() {
        return Release.all().stream()
                .flatMap(release -> Stream.of(Compiled.values()).map(compiled -> Arguments.of(release, compiled)));
    }

    /** The guides of the first release have only snippets, which {@link FirstReleaseTests} runs. */
    static Stream<Arguments> releasesWithCompiledGuides() {
        return releases().filter(arguments -> !arguments.get()[0].equals(Release.named("002a84f9")));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void anOrderOfTheClientIsStoredAndReadBack(Release release, Compiled compiled) throws Exception {
        List<Path> orderService = compile(release, compiled, Application.ORDER_SERVICE);
        List<Path> clientService = compile(release, compiled, Application.CLIENT_SERVICE);
        String program = release + classFiles();
        if (!PASSED.contains(program)) {
            runSamples(orderService, clientService);
            PASSED.add(program);
        }
    }

    private List<Path> compile(Release release, Compiled compiled, String name) throws IOException {
        return Application.of(release, name)
                .compile(compiled, home.resolve("classes").resolve(name));
    }

    /** Returns a digest of all that this test has compiled. */
    private String classFiles() throws Exception {
        List<Path> files = Folders.files(home.resolve("classes"), ".class");
        assertThat(files).isNotEmpty();
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        for (Path file : files) {
            digest.update(Files.readAllBytes(file));
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private void runSamples(List<Path> orderService, List<Path> clientService) throws Exception {
        try (ChildProcess orders = start(orderService, "order.OrderServiceApplication");
                ChildProcess client = start(clientService, "client.ClientServiceApplication")) {
            String port = await(orders, "started on port (\\d+)");
            await(client, "Order (\\d+) was accepted");

            HttpRequest lastOrder = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/order"))
                    .build();
            assertThat(HttpClient.newHttpClient()
                            .send(lastOrder, BodyHandlers.ofString())
                            .body())
                    .matches("\\{\"orderId\":[1-9]\\d*}");
        }
    }

    private ChildProcess start(List<Path> classPath, String main) throws IOException {
        return ChildProcess.start(
                Commands.java(
                        home, classPath, "dev.inlay.samples." + main, "--server.port=0", "--server.address=127.0.0.1"),
                Map.of(),
                home.resolve(main + ".log"));
    }

    /** Waits for a line, and returns the group of the pattern. */
    private static String await(ChildProcess program, String pattern) {
        program.awaitReady(() -> find(program, pattern).isPresent());
        return find(program, pattern).orElseThrow();
    }

    private static Optional<String> find(ChildProcess program, String pattern) {
        return Pattern.compile(pattern)
                .matcher(String.join("\n", program.lines()))
                .results()
                .map(match -> match.group(1))
                .findFirst();
    }

    @ParameterizedTest
    @MethodSource("releasesWithCompiledGuides")
    void theExamplesOfTheGuidesPassTheirTests(Release release, Compiled compiled) throws Exception {
        List<Path> classPath = compile(release, compiled, Application.GUIDES);
        String program = release + classFiles();
        if (!PASSED.contains(program)) {
            runGuides(Application.of(release, Application.GUIDES), classPath);
            PASSED.add(program);
        }
    }

    private void runGuides(Application guides, List<Path> classPath) throws IOException {
        List<String> command = Commands.java(
                home,
                classPath,
                "org.junit.platform.console.ConsoleLauncher",
                "execute",
                "--scan-class-path=" + classPath.get(0),
                // The tests in this package itself check the pages.
                "--exclude-classname=dev\\.inlay\\.docs\\.[A-Z].*",
                "--exclude-tag=slow",
                "--fail-if-no-tests",
                "--disable-ansi-colors");

        // The tests read manifests from the pages, and ignore all pages below a folder named target.
        Path module = home.resolve("tree/tests/documentation");
        Path root = guides.release().sources().parent().folder();
        for (String pages : List.of("docs", "README.md", "CONTRIBUTING.md")) {
            Folders.copy(root.resolve(pages), home.resolve("tree").resolve(pages));
        }
        Folders.copy(guides.sources(), module.resolve("src/test"));
        Files.createDirectory(module.resolve("target"));

        String output = Commands.run(module, command).successful();

        assertThat(output).contains("GuideTests", "CallTests", " 0 tests skipped");
    }
}
