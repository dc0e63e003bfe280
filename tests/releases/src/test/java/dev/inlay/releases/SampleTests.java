package dev.inlay.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.testkit.process.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The samples of the newest release compile and run with the libraries of the working tree. */
class SampleTests {

    @TempDir
    Path folder;

    @Test
    void anOrderOfTheClientIsStoredAndReadBack() throws Exception {
        List<Path> orderService = Application.ORDER_SERVICE.builds(folder.resolve("order"));
        List<Path> clientService = Application.CLIENT_SERVICE.builds(folder.resolve("client"));

        run(orderService.getFirst(), clientService.getFirst());
        if (orderService.size() > 1 || clientService.size() > 1) {
            run(orderService.getLast(), clientService.getLast());
        }
    }

    private void run(Path orderClasses, Path clientClasses) throws Exception {
        Path home = Files.createTempDirectory(folder, "home");
        List<Path> orderService = Application.ORDER_SERVICE.classPath(orderClasses, Repository.current());
        List<Path> clientService = Application.CLIENT_SERVICE.classPath(clientClasses, Repository.current());
        try (ChildProcess orders = start(home, orderService, "order.OrderServiceApplication");
                ChildProcess client = start(home, clientService, "client.ClientServiceApplication")) {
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

    private static ChildProcess start(Path home, List<Path> classPath, String main) throws IOException {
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
}
