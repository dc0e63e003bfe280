package com.example.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;
import org.springframework.http.client.reactive.ClientHttpConnector;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.web.reactive.function.client.WebClient;
import tools.jackson.databind.ObjectMapper;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
@ExtendWith(OutputCaptureExtension.class)
class WebApplicationTests {

    private final int port;
    private final WebTestClient http;

    @Autowired
    private ApplicationContext context;

    WebApplicationTests(@LocalServerPort int port) {
        this.port = port;
        http = WebTestClient.bindToServer().baseUrl("http://localhost:" + port).build();
    }

    @Test
    void servesAnnotatedAndFunctionalEndpoints() {
        http.get().uri("/").exchange().expectBody(String.class).isEqualTo("welcome");
        http.get().uri("/function").exchange().expectBody(String.class).isEqualTo("a function");
    }

    @Test
    void theWebClientSendsRequests(@Autowired WebClient client) {
        assertThat(client.get()
                        .uri("http://127.0.0.1:" + port + "/")
                        .retrieve()
                        .bodyToMono(String.class)
                        .block())
                .isEqualTo("welcome");
    }

    @Test
    void theActuatorExposesOnlyHealth() {
        http.get()
                .uri("/actuator/health")
                .exchange()
                .expectBody()
                .jsonPath("$.status")
                .isEqualTo("UP");
        http.get().uri("/actuator/metrics").exchange().expectStatus().isNotFound();
    }

    @Test
    void theStarterAddsNoBeansOfTypesThatSpringBootDefines() {
        for (Class<?> type : new Class<?>[] {ObjectMapper.class, ClientHttpConnector.class}) {
            assertThat((Map<?, ?>) context.getBeansOfType(type))
                    .as(type.getName())
                    .hasSize(1);
        }
    }

    @Test
    void logLinesContainNoEmptyCorrelationId(CapturedOutput output) {
        org.slf4j.LoggerFactory.getLogger("test").info("a line of the test");

        assertThat(output.getOut()).contains("a line of the test").doesNotContain(" ".repeat(40));
    }
}
