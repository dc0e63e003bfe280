package dev.inlay.spring.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.spring.apps.ApplicationLauncher;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** A connection that Inlay has lost is not taken for that of the application's client. */
@Tag("slow")
class LostConnectionTests {

    @EnableAutoConfiguration
    @RestController
    static class Application {

        @GetMapping("/call")
        String call(@RequestParam("cause") String cause) {
            throw new InlayException(ActorError.INVOKE, "the call has failed", new IOException(cause));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void the_request_fails(WebApplicationType type, @TempDir Path folder) throws Exception {
        try (ApplicationLauncher launcher = new ApplicationLauncher(folder)) {
            String port = launcher.start(Application.class, "app", type)
                    .getEnvironment()
                    .getRequiredProperty("local.server.port");

            assertThat(status(port, "?cause=Connection+reset+by+peer")).isEqualTo(500);
            assertThat(status(port, "?cause=Broken+pipe")).isEqualTo(500);
            assertThat(status(port, "")).as("Spring's own errors").isEqualTo(400);
        }
    }

    private static int status(String port, String query) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/call" + query))
                .build();
        return HttpClient.newHttpClient()
                .send(request, BodyHandlers.discarding())
                .statusCode();
    }
}
