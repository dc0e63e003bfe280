package dev.inlay.controlplane.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.time.TimeSource;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.netty.resources.LoopResources;
import reactor.test.scheduler.VirtualTimeScheduler;

class ProcessReadinessTests {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final ProcessReadiness readiness = new ProcessReadiness(TimeSource.of(clock));
    private final LoopResources loops = LoopResources.create("test", 1, 1, true);
    private final HealthzServer healthz =
            new HealthzServer(new InetSocketAddress("127.0.0.1", 0), readiness, List.of(), loops);

    @BeforeEach
    void start() {
        readiness.start();
        healthz.start();
    }

    @AfterEach
    void stop() {
        healthz.stop();
        readiness.stop();
        loops.dispose();
        clock.dispose();
    }

    private HttpResponse<String> get(String path) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + healthz.port() + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void healthzAnswersOkOnceAllConditionsAreMet() throws Exception {
        ProcessReadiness.Condition first = readiness.condition("the first condition");
        ProcessReadiness.Condition second = readiness.condition("the second condition");
        assertThat(get("/healthz").statusCode()).isEqualTo(503);

        first.met();
        second.notMet("it is late");
        assertThat(get("/healthz").statusCode()).isEqualTo(503);
        assertThat(readiness.unmet()).containsExactly("the second condition (it is late)");

        second.met();
        assertThat(get("/healthz").statusCode()).isEqualTo(200);
        assertThat(get("/healthz").body()).isEmpty();
        assertThat(get("/other").statusCode()).isEqualTo(404);

        first.notMet("it is gone");
        assertThat(get("/healthz").statusCode()).isEqualTo(503);
    }
}
